/** What is told of files that stand together, and of none by itself, described for the pages. */
import type { Described } from '../base/findings/described';
import { exampleTopology, ports, serverAt } from './example';

const stores = (last: string, port = 20160) =>
  exampleTopology({ tikv: ['10.0.1.1', '10.0.2.1', serverAt(last, ports(port))] });

const other = `${exampleTopology({
  pd: ['10.9.0.1', '10.9.0.2', '10.9.0.3'],
  tidb: ['10.9.0.1', '10.9.0.2'],
  tikv: ['10.9.1.1', '10.9.2.1', serverAt('10.0.3.1', 'deploy_dir: /other/tikv')],
})}monitored:
  node_exporter_port: 19100
  blackbox_exporter_port: 19115
  deploy_dir: /other/monitored
`;

export const acrossFiles: readonly Described[] = [
  {
    code: 'tiup/cross-cluster-conflict',
    severity: 'warning',
    title: {
      en: 'An address or a directory that another cluster has',
      'zh-cn': '其他集群已使用的地址或目录',
    },
    why: {
      en: 'Two clusters on one machine need their own ports and directories. TiUP compares them only with \
clusters that were deployed from the same control machine. Other conflicts fail at the start, or one \
cluster writes into the other’s directory. Next to a `meta.yaml` it is a warning. Two topologies may be for \
two control machines, or for different times, so there it is information. Files that share most of their \
instances are treated as versions of one cluster.',
      'zh-cn':
        '同一台机器上的两个集群需要各自的端口和目录。TiUP 只与同一中控机部署的集群比较；其余冲突要到启动时才会出现，或者一个集群写入另一个集群的目录。与 \
`meta.yaml` 冲突时为警告；两份拓扑可能属于不同的中控机，或不会同时存在，因此为信息。大部分实例相同的文件被视为同一集群的不同状态。',
    },
    sources: [
      'pingcap/tiup: pkg/cluster/spec/validate.go, CheckClusterPortConflict, CheckClusterDirConflict',
      'https://docs.pingcap.com/tidb/stable/tiup-cluster-topology-reference',
    ],
    example: {
      bad: stores('10.0.3.1'),
      good: stores('10.0.4.1'),
      beside: { 'other.yaml': other },
    },
  },
  {
    code: 'plan/not-a-plan',
    severity: 'warning',
    title: { en: 'A plan that cannot be read', 'zh-cn': '无法读取的规划文件' },
    why: {
      en: 'The plan gives the workload, the hardware and the objectives. An answer without them may be wrong, so it \
gets no tick. The editor reports this at the topology, because the plan may be closed.',
      'zh-cn':
        '规划文件给出负载、硬件和目标。缺少这些信息时结论可能有误，因此不会显示 ✓。规划文件可能未打开，所以编辑器在拓扑文件中报告此问题。',
    },
    sources: ['README.md'],
    example: {
      bad: 'colour: red\n',
      good: 'version: v8.5.0\n',
      path: 'other.plan.yaml',
      beside: { 'other.yaml': other },
    },
  },
  {
    code: 'regionwise/base-not-found',
    severity: 'warning',
    title: { en: 'A base that is not there', 'zh-cn': '找不到基准文件' },
    why: {
      en: 'The comment `# regionwise: base=FILE` names the file that this one changes or belongs to. \
Without that file the change is not checked, and labels of policies are not compared. The path is relative \
to the file with the comment.',
      'zh-cn':
        '注释 `# regionwise: base=FILE` 指明此文件修改或所属的文件。缺少该文件时，无法检查变更的影响，也不会核对策略的标签。路径相对于含有注释的文件所在目录。',
    },
    sources: ['README.md'],
    example: {
      bad: `# regionwise: base=before.yaml\ntikv_servers:\n  - host: 10.0.4.1\n`,
      good: `# regionwise: base=other.yaml\ntikv_servers:\n  - host: 10.0.4.1\n`,
      beside: { 'other.yaml': other },
    },
  },
];
