import { strict as assert } from 'node:assert';
import { composeScreen, type Statement } from '#core/present';
import { reportPage } from '#server/report/page';
import { taskList, tasksOf } from '#server/report/screen/tasks';
import { reportData, textOf, topologyText } from './fixture';

describe('a long list of things to do', () => {
  /** A letter is a statement: a `s`tep, a `w`arning or a `f`ault. A capital one is vital. `|` stands before the folded ones. */
  const lists = [
    ['sss', 'sss'],
    ['sssw', 'sss|w'],
    ['sssww', 'sss|ww'],
    ['ssswww', 'sss|www'],
    ['sssfww', 'sssf|ww'],
    ['ssswWw', 'sssW|ww'],
    ['sssSww', 'sssS|ww'],
    ['SSSSS', 'SSSSS'],
  ] as const;
  for (const [letters, expected] of lists)
    it(`${letters} is shown as ${expected}`, () => {
      const statements = [...letters].map(
        (letter, index): Statement => ({
          id: letter,
          topic: `load:${index}`,
          part: /s/i.test(letter) ? 'todo' : 'also',
          rank: /[A-Z]/.test(letter) ? 'vital' : 'main',
          status: /s/i.test(letter) ? undefined : letter === 'f' ? 'failed' : 'warning',
          text: letter,
        }),
      );
      const outcome = { status: 'warning', headline: '' } as const;
      const screen = composeScreen({ outcome, subject: [], statements, sections: () => [] }, 'en', 'page');
      const view = { id: 'list', language: 'en' } as const;
      const rows = taskList(tasksOf(screen, view), view)?.text.matchAll(/data-task="(.)"|class="later"/g);
      assert.equal([...(rows ?? [])].map(([, id = '|']) => id).join(''), expected);
    });
});

describe('the picture of a simulation', () => {
  const simulationOf = (page: string) =>
    page.slice(page.indexOf('<div class="simulation"')).split('</figure>')[0] ?? '';

  const modes = { write: 'tiflash_write', compute: 'tiflash_compute' };
  const tiflash = (...kinds: (keyof typeof modes | undefined)[]) =>
    `tiflash_servers:\n${kinds
      .map(
        (kind, index) =>
          `  - { host: 10.0.9.${index + 1}${kind ? `, config: { flash.disaggregated_mode: ${modes[kind]} }` : ''} }\n`,
      )
      .join('')}`;
  // A query of 480 s of CPU, 180 times an hour, takes 24 cores. Two nodes have 32, and one has 16.
  for (const [name, nodes, perHour, overloaded, tier = ''] of [
    ['the TiFlash that is left', tiflash(undefined, undefined), 180, ['10.0.9.2']],
    ['only the Compute Node', tiflash('compute', 'compute', 'write', 'write'), 180, ['10.0.9.2'], ' @all'],
    ['nothing under a light load', tiflash(undefined, undefined), 18, [], ' @all'],
  ] as const)
    it(`marks as overloaded ${name}${tier}`, () => {
      const plan = `workload: { data: 100 GB, qps: 100, analytics: [{ cpuTime: 480 s, perHour: ${perHour} }] }\nhardware: { default: { cpu: 16, memory: 128 GiB, disk: 2 TB } }\n`;
      const page = reportPage(reportData(topologyText(3, 1) + nodes, { plan, fail: 'machine=10.0.9.1' }));
      const marked = simulationOf(page).matchAll(/title="[^"]*?([\d.]{7,})[^>]*data-state="overloaded"/g);
      assert.deepEqual(
        [...marked].map(([, host]) => host),
        overloaded,
      );
    });

  for (const [fail, dead] of [
    ['zone=z3', ['z1:z3', 'z2:z3']],
    ['machine=10.0.3.2', []],
  ] as const)
    it(`strikes out the links that lead nowhere after the loss of ${fail}`, () => {
      const plan =
        'workload: { data: 10 GB }\nnetwork: { links: [{ between: [z1, z2], roundTrip: 9 ms }, { between: [z1, z3], roundTrip: 9 ms }, { between: [z2, z3], roundTrip: 9 ms }] }\n';
      const picture = simulationOf(reportPage(reportData(topologyText(3, 2), { plan, fail })));
      assert.equal(picture.match(/data-wire=/g)?.length, 3);
      assert.deepEqual(
        [...picture.matchAll(/ dead" data-wire="([^"]*)"/g)].map(([, name]) => name),
        dead,
      );
    });
});

describe('two runs side by side', () => {
  it('have the worse mark, and the verdict and the large figures of each', () => {
    const [one, other] = ['zone=z3', 'zone=z2,zone=z3'].map((fail) =>
      reportData(topologyText(3, 2), { fail }),
    );
    const compared = other?.clusters[0]?.simulations?.[0];
    assert.ok(one && compared);
    const page = reportPage({ ...one, clusters: one.clusters.map((cluster) => ({ ...cluster, compared })) });
    const comparison = /<div class="comparison">.*?<div class="simulation"/s.exec(page)?.[0] ?? '';
    assert.match(textOf(comparison), /^✕ Two runs side by side .*survives.* Downtime .* ✕ .* Downtime /);
    assert.equal(comparison.match(/class="tiles"/g)?.length, 2);
  });
});
