import { strict as assert } from 'node:assert';
import { readFileSync } from 'node:fs';
import { size } from '#core/commands/size';
import { survive } from '#core/commands/survive';
import { composeScreen, type Summary, sizeSummary, surviveSummary } from '#core/present';

const language = 'en';

const filesOf = (sample: string, plan: string) => [
  { path: 'topology.yaml', text: readFileSync(`samples/${sample}/topology.yaml`, 'utf8') },
  { path: 'topology.plan.yaml', text: plan },
];

function figuresOf(summary: Summary): string[] {
  return composeScreen(summary, language, 'page').keyFigures.map(({ label, value, suffix, note, status }) =>
    [label, value, suffix, note, status].filter(Boolean).join(' | '),
  );
}

describe('the large figures of size', () => {
  const hardware = 'hardware: { default: { cpu: 16, memory: 64 GiB, disk: 2 TB } }\n';
  for (const [what, plan, index, wanted] of [
    // Nine disks of 2 TB hold 18 TB.
    [
      'a stated fill',
      `${hardware}workload: { sizeOnDisk: 8.1 TB }`,
      0,
      /^Disks \| 45 % \| full \| of 2 TB per TiKV$/,
    ],
    [
      'disks above PD’s limit @all',
      `${hardware}workload: { sizeOnDisk: 15.3 TB }`,
      0,
      /^Disks \| 85 % \| full .* failed$/,
    ],
    [
      'disks that fill within a year',
      `${hardware}workload: { sizeOnDisk: 9 TB, growth: 80 %/year }`,
      0,
      /50 % .* warning$/,
    ],
    ['assumed disks', '', 0, /^Room on disk \| [\d.]+ TB \| disks are assumed$/],
    // TiDB's documentation recommends 64 GB for TiKV.
    ['unknown memory', '', 1, /^Advised memory \| 64 GB \| for each TiKV$/],
    [
      'a measured CPU',
      `${hardware}workload: { qps: 5k }\nobserved: { tidbCpu: 40 %, tikvCpu: 10 % }`,
      2,
      /^Busiest CPU \| 40 % \| TiDB, measured$/,
    ],
  ] as const)
    it(`show ${what}`, () => {
      const answer = size(filesOf('three-zones', plan), { language });
      assert.ok(answer.ok);
      assert.match(figuresOf(sizeSummary(answer.result, { language }))[index] ?? '', wanted);
    });
});

describe('the large figures of survive', () => {
  for (const [sample, wanted] of [
    // 4 of the 20 ways to place three replicas on six stores use both stores of one machine.
    ['six-stores', /If a machine fails \| 20 % \| offline .* failed/],
    [
      'three-zones',
      /^If a (host|machine) fails \| Stays up \| PD repairs the loss \| ok\nIf a zone fails \| Stays up/,
    ],
  ] as const)
    it(`say what one loss does to ${sample}`, () => {
      const plan =
        sample === 'three-zones' ? readFileSync(`samples/${sample}/topology.plan.yaml`, 'utf8') : '';
      const answer = survive(filesOf(sample, plan), { language });
      assert.ok(answer.ok);
      assert.match(figuresOf(surviveSummary(answer.result, { language })).join('\n'), wanted);
    });
});
