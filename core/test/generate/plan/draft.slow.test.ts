import { strict as assert } from 'node:assert';
import { readdirSync, readFileSync } from 'node:fs';
import type { Language } from '#core/base/messages/message';
import { check } from '#core/check/check';
import { exampleFiles } from '#core/check/example-files';
import { planDraft } from '#core/generate/plan/draft';
import { documentedRules } from '#core/rules/documented';
import type { InputFile } from '#core/workspace/files';
import { planPath } from '#core/workspace/plans';
import { openWorkspace } from '#core/workspace/workspace';
import { someOf } from '../../../../tools/mocha/runs';
import { pagesOf } from '../../examples/pages';

const zones = `server_configs:
  pd: { replication.location-labels: [zone, host] }
pd_servers:
  - host: 10.0.9.1
  - host: 10.0.0.2
  - host: 10.0.0.3
tidb_servers:
  - host: 10.0.9.1
  - host: 10.0.0.1
tikv_servers:
${[1, 2, 3].map((zone) => `  - { host: 10.0.0.${zone}, config: { server.labels: { zone: z${zone}, host: h${zone} } } }\n`).join('')}`;

/** The plans that a run of files would be given, one a cluster. */
function drafts(files: readonly InputFile[], language: Language = 'en'): InputFile[] {
  return openWorkspace(files)
    .clusters.filter(({ fragment }) => !fragment)
    .map((cluster) => ({ path: planPath(cluster.path), text: planDraft(cluster, language) }));
}

describe('the draft of a plan', () => {
  it('has examples of the workload, the objectives and its components, and chooses none', () => {
    const [draft] = drafts([{ path: 'a/topology.yaml', text: zones }]);
    assert.equal(draft?.path, 'a/topology.plan.yaml');
    const lines = draft?.text.split('\n').map((line) => line.replace(/(?<=\S) +# .*$/, ''));
    assert.deepEqual(lines?.slice(2), [
      'workload:',
      '  # data: 500 GB',
      '  # growth: 20 %/year',
      '  # qps: 5000',
      'objectives:',
      '  # survive: zone',
      '  # rto: 1 min',
      '  # headroom: 20 %',
      'hardware:',
      '  # tidb: { cpu: 16, memory: 48 GB }',
      '  # tikv: { cpu: 16, memory: 64 GB, disk: 1.5 TB }',
      '  # pd: { cpu: 8, memory: 16 GB, disk: 100 GB }',
      '',
    ]);
  });

  const samples = readdirSync('samples', { withFileTypes: true })
    .filter((entry) => entry.isDirectory() && entry.name !== 'changes')
    .map(({ name }) => ({
      name,
      files: readdirSync(`samples/${name}`)
        .filter((file) => file.endsWith('.yaml') && !file.endsWith('.plan.yaml'))
        .map((file) => ({ path: file, text: readFileSync(`samples/${name}/${file}`, 'utf8') })),
    }));
  /** Those whose places, disks or components differ: a draft is made of nothing else. */
  const examples = pagesOf(documentedRules)
    .filter(({ code }) => /^(?:labels|k8s|pd|replicas|resources|tidb|tiflash)\//.test(code))
    .map(({ code, example }) => ({ name: code, files: exampleFiles(example, example.bad) }));
  const told = (files: readonly InputFile[]) =>
    check(files, { language: 'en' }).files.flatMap(({ path, findings }) =>
      findings.map(({ code, severity, message }) => `${path} ${severity} ${code} ${message}`),
    );

  it('adds no finding to the samples or to the wrong examples of rules', () => {
    let made = 0;
    for (const { name, files } of someOf([...samples, ...examples], 20)) {
      const plans = drafts(files);
      if (plans.length === 0 || files.some(({ path }) => path.endsWith('.plan.yaml'))) continue;
      made += plans.length;
      const before = new Set(told(files));
      const news = told([...files, ...plans]).filter((finding) => !before.has(finding));
      assert.deepEqual(news, [], `${name}\n${plans.map(({ text }) => text).join('\n')}`);
    }
    assert.ok(made > 10, `${made} plans`);
  });

  it('has its comments in the language of the reader', () => {
    const [draft] = drafts([{ path: 'topology.yaml', text: zones }], 'zh-cn');
    assert.match(draft?.text ?? '', /^# topology\.yaml 中集群的规划/);
    assert.match(draft?.text ?? '', / {2}# survive: zone # 任意 1 个可用区可以故障\n/);
  });
});
