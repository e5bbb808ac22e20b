import { strict as assert } from 'node:assert';
import type { Language } from '#core/base/messages/message';
import { size } from '#core/service/analysis/size';
import { capacitySection } from '#server/report/capacity';
import { healthy } from '../lsp/topologies';

/** The section as its text, a line a row or an element, for a topology with this plan. */
function linesFor(plan: string, language: Language = 'en'): string[] {
  const files = [
    { path: 'topology.yaml', text: healthy },
    { path: 'topology.plan.yaml', text: plan },
  ];
  const answer = size(files, { language });
  assert.ok(answer.ok);
  const { text } = capacitySection(answer.result, 'c', language);
  return text
    .replace(/<svg class="bar".*?<\/svg>/g, '')
    .replace(/<\/(?:th|td)>|<b\b[^>]*>|<\/b>/g, ' ')
    .replace(/<(?:th|td)\b[^>]*>/g, '')
    .replace(/<[^>]*>/g, '\n')
    .split('\n')
    .map((line) => line.replace(/\s+/g, ' ').trim())
    .filter((line) => line !== '');
}

const hardware = 'hardware: { default: { cpu: 16, memory: 64 GB, disk: 1 TB } }\n';

describe('the capacity in the report', () => {
  const cases: readonly (readonly [name: string, plan: string, lines: readonly string[]])[] = [
    [
      'what is full first, and the month in which it is',
      `workload: { data: 1 TB, growth: 10 GB/day, qps: 9000 }\n${hardware}`,
      [
        'Order 6 more TiKV, 12 in all (12 to 15), with 16 cores, 64 GB, 1 TB: disk space decides, at its limit from month 3 on if one fails. Add 2 in zone=z1, 2 in zone=z2 and 2 in zone=z3',
        'limit: 3.51 TB',
        'month 8',
        'Data over the coming months: 1 TB now, 4.65 TB in 12 months. Disks 80 % full, where PD places nothing more: in 8 months, perhaps in 4. Shaded: the range of 80 %.',
        'TiKV: disk space full first 23.3 %',
        'Data, one copy 1 TB 3.51 TB (2.47 TB–4.31 TB)',
        'TiKV 12 (12–15) ✕ 6',
      ],
    ],
    [
      'what is missing',
      `workload: { data: 20 TB }\n${hardware}`,
      [
        'Order 33 more TiKV, 39 in all (33 to 54), with 16 cores, 64 GB, 1 TB: disk space decides, at its limit now. Add 11 in zone=z1, 11 in zone=z2 and 11 in zone=z3',
        'TiKV: disk space over the limit 445.1 %',
        'TiKV 39 (33–54) ✕ 6',
      ],
    ],
    [
      'that the load is not known',
      hardware,
      [
        'No plan gives the data and the queries of this cluster, so what it needs is not known. “Create plan…” in the editor makes a plan.',
      ],
    ],
  ];
  for (const [name, plan, wanted] of cases) {
    it(`says ${name}`, () => {
      const lines = linesFor(plan);
      for (const line of wanted) assert.ok(lines.includes(line), `${line}\n${lines.join('\n')}`);
    });
  }

  it('has the months as a table, and speaks Chinese', () => {
    const lines = linesFor(`workload: { data: 1 TB, growth: 10 GB/day }\n${hardware}`, 'zh-cn');
    for (const line of ['容量', '以表格显示曲线', '第 6 月 2.83 TB']) assert.ok(lines.includes(line), line);
  });
});
