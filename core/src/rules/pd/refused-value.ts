import { tr } from '../../base/messages/message';
import { refusedValueCode } from '../../input/config/validation/pd';
import { exampleWith } from '../config/judge';
import { refusalsOf } from '../config/refusals';
import type { Rule } from '../rule';

export const refusedValue: Rule = {
  code: refusedValueCode,
  severity: 'error',
  onFragments: true,
  title: tr('A value that PD does not start with'),
  why: tr(
    'PD and its embedded etcd check some values at their start, beyond their type. A deployment may not warn you: `pd-server --config-check` does not run the checks of etcd, and from v7.0 it exits with 0 even when it refuses the file, so TiUP goes on to restart PD.',
  ),
  sources: [
    'tikv/pd: server/config/config.go, Adjust and GenEmbedEtcdConfig',
    'tikv/pd: pkg/schedule/config/config.go, Validate',
    'tikv/pd: cmd/pd-server/main.go',
    'etcd-io/etcd: server/embed/config.go, Validate',
  ],
  example: {
    bad: exampleWith('v8.5.7', 'pd:\n  pd-server.dashboard-address: 10.0.1.1:2379'),
    good: exampleWith('v8.5.7', 'pd:\n  pd-server.dashboard-address: http://10.0.1.1:2379'),
  },
  check: (cluster, context) => refusalsOf(refusedValueCode, cluster, context),
};
