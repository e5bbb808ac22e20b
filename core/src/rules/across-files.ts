/** What is told of files that stand together, and of none by itself, described for the pages. */

import type { Described } from '../base/findings/described';
import { tr } from '../base/messages/message';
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
    title: tr('An address or a directory that another cluster has'),
    why: tr(
      'Two clusters on one machine need their own ports and directories. TiUP compares them only with clusters that were deployed from the same control machine. Other conflicts fail at the start, or one cluster writes into the other’s directory. Next to a `meta.yaml` it is a warning. Two topologies may be for two control machines, or for different times, so there it is information. Files that share most of their instances are treated as versions of one cluster.',
    ),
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
    title: tr('A plan that cannot be read'),
    why: tr(
      'The plan gives the workload, the hardware and the objectives. An answer without them may be wrong, so it gets no tick. The editor reports this at the topology, because the plan may be closed.',
    ),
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
    title: tr('A base that is not there'),
    why: tr(
      'The comment `# regionwise: base=FILE` names the file that this one changes or belongs to. Without that file the change is not checked, and labels of policies are not compared. The path is relative to the file with the comment.',
    ),
    sources: ['README.md'],
    example: {
      bad: `# regionwise: base=before.yaml\ntikv_servers:\n  - host: 10.0.4.1\n`,
      good: `# regionwise: base=other.yaml\ntikv_servers:\n  - host: 10.0.4.1\n`,
      beside: { 'other.yaml': other },
    },
  },
];
