import { tr } from '../../base/messages/message';
import type { Rule } from '../rule';
import { exampleWith } from './judge';
import { refusalsOf } from './refusals';

export const contradiction: Rule = {
  code: 'config/contradiction',
  severity: 'error',
  onFragments: true,
  title: tr('Settings that a server does not take together'),
  why: tr(
    'At their start TiKV and PD compare settings with each other and refuse to run if they contradict. They compare the values in force: an instance’s own settings over `server_configs`, over the defaults of the version and what is derived from them. So one line can be enough: `coprocessor.region-max-size: 144MB` is below the split size of v8.4 and later.\n\nThe cores and the memory come from the Pod’s limits, `resource_control` or the plan. A comparison with a machine that is not known gives no finding. Where the start depends on a limit of the system, it is a warning. If no file gives the version and a recent one accepts the settings, it is information.',
  ),
  sources: [
    'tikv/tikv: src/config/mod.rs, TikvConfig::validate and compatible_adjust',
    'tikv/tikv: components/raftstore/src/store/config.rs, validate',
    'tikv/tikv: components/raftstore/src/coprocessor/config.rs, validate',
    'tikv/pd: pkg/schedule/config/config.go, Validate',
  ],
  example: {
    bad: exampleWith(
      'v8.5.7',
      'tikv:\n  raftstore.raft-heartbeat-ticks: 10\n  server.grpc-keepalive-time: 20s',
    ),
    good: exampleWith(
      'v8.5.7',
      'tikv:\n  raftstore.raft-heartbeat-ticks: 5\n  server.grpc-keepalive-time: 20s',
    ),
  },
  check: (cluster, context) => refusalsOf('config/contradiction', cluster, context),
};
