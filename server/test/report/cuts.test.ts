import { strict as assert } from 'node:assert';
import type { Language } from '#core/base';
import { reportPage } from '#server/report/page';
import { reportData, textOf, topologyText } from './fixture';

/** Returns what the drawing of a simulation shows: the cut links, each zone's line, and the states of its nodes. */
function drawn(text: string, fail: string): string[] {
  const page = reportPage(reportData(text, { fail }));
  const [drawing = ''] =
    /<figure class="topology".*?<\/figure>/s.exec(page.split('class="simulation"')[1] ?? '') ?? [];
  const picture = drawing.replace(/<span class="key">.*?<\/span>/g, '');
  const all = (pattern: RegExp) => [...picture.matchAll(pattern)].map(([, found = '']) => textOf(found));
  return [
    all(/<span class="ends[^"]*">([^<]*)<\/span><span class="if-cut/g)
      .sort()
      .join(', '),
    all(/<div class="effects">(.*?)<\/div>/g)
      .map((line) => line.charAt(0))
      .join(''),
    all(/data-state="(\w+)"/g).join(' '),
  ];
}

describe('a cut in the drawing', () => {
  const threeZones = topologyText(3, 1);
  // z1 and z2 are in the east, and z3 is in the west.
  const twoCities = threeZones
    .replace('[zone, host]', '[region, zone, host]')
    .replace(/zone: "z(\d)"/g, (label, zone) => `region: ${zone === '3' ? 'west' : 'east'}, ${label}`);
  // A zone has one TiDB, one PD and one TiKV. If PD's leader is in z1, the TiDB in z2 gets no timestamp.
  for (const [name, text, fail, links, marks, states] of [
    ['one link', threeZones, 'link=z1:z2', 'z1 – z2', '▲✕✓', ''],
    ['its ends swapped @all', threeZones, 'link=z2:z1', 'z1 – z2', '▲✕✓', ''],
    [
      'both links of a zone @all',
      threeZones,
      'link=z1:z3,link=z2:z3',
      'z1 – z3, z2 – z3',
      '✓✓✕',
      'cutOff cutOff cutOff',
    ],
    [
      'a link between cities',
      twoCities,
      'link=east:west',
      'east – west, z1 – z3, z2 – z3',
      '✓✓✕',
      'cutOff cutOff cutOff',
    ],
    ['a link and a TiDB', threeZones, 'link=z1:z2,tidb=10.0.3.1:4000', 'z1 – z2', '▲✕', 'failed'],
    ['a link in the table of five zones', topologyText(5, 1), 'link=z1:z2', 'z1 – z2', '▲✕✓✓✓', ''],
    ['no link for a zone that is down', threeZones, 'zone=z3', '', '', 'failed failed failed'],
  ] as const)
    it(`shows ${name}`, () => assert.deepEqual(drawn(text, fail), [links, marks, states]));

  it('names the flag for PD’s leader only in a saved page, and has buttons for links only in an editor', () => {
    const data = (language: Language) => reportData(threeZones, { fail: 'link=z1:z2', language });
    const has = (page: string) => ['--pd-leader', 'data-fail="link='].map((text) => page.includes(text));
    assert.deepEqual(has(reportPage(data('en'), { hrefOf: () => undefined })), [true, false]);
    assert.deepEqual(has(reportPage(data('en-x-editor'))), [false, true]);
  });
});
