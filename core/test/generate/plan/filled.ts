/** Fills in the form for sizing beside a pasted topology. */
import { strict as assert } from 'node:assert';
import { answerForm } from '#core/generate/plan/form';
import type { InputFile } from '#core/workspace/files';
import { openWorkspace } from '#core/workspace/workspace';
import { pasted } from './pasted';

export type Answers = Record<string, string>;

export const path = 'topology.plan.yaml';

const twoEach = [1, 2, 3].flatMap((host) =>
  [0, 1].map((at) => `  - { host: 10.0.0.${host}, port: ${at + 1}, data_dir: /data${at}/kv }\n`),
);
export const topologies = {
  ...pasted,
  'two kinds of TiFlash': () => [
    {
      path: 'topology.yaml',
      text: `tikv_servers: [{ host: k }]
tiflash_servers:
  - { host: w, config: { flash.disaggregated_mode: tiflash_write } }
  - { host: c, config: { flash.disaggregated_mode: tiflash_compute } }
`,
    },
  ],
  'two stores each': () => [{ path: 'topology.yaml', text: `tikv_servers:\n${twoEach.join('')}` }],
};

export function filled(text: string, answers: Answers, topology: keyof typeof topologies = 'all components') {
  const others = topologies[topology]().filter((file) => file.path !== path);
  const withPlan = (own: string): InputFile[] => [...others, { path, text: own }];
  const workspace = openWorkspace(withPlan(text));
  const [cluster] = workspace.clusters;
  assert.ok(cluster);
  const options = { plan: { path, text }, answers, today: '2027-01-02', language: 'en' } as const;
  const form = answerForm(cluster, workspace, options);
  const problems = form.fields.flatMap(({ problem }) => problem ?? []).join(' ');
  const field = (id: string) => form.fields.find((one) => one.id === id);
  return { ...form, problems, field, files: withPlan(form.text) };
}
