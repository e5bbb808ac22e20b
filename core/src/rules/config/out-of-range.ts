import { message, tr } from '../../base/messages/message';
import { boundsText, isWithin } from '../../input/config/bounds';
import { amountOf, isRust } from '../../input/config/value';
import { isRangeValidated, isUnsigned, refusesRange } from '../../input/schemas/config/reactions';
import type { Rule } from '../rule';
import { eachValue, exampleWith, programName } from './judge';
import { refusalsOf } from './refusals';
import { boundFixes } from './value-fixes';

export const outOfRange: Rule = {
  code: 'config/out-of-range',
  severity: 'error',
  onFragments: true,
  title: tr('A configuration value out of its bounds'),
  why: tr(
    'A server checks the bounds of many values at its start and refuses to run, or silently takes another value. Where it takes another value, this is a warning.\n\nTiKV bounds its thread pools by the cores that it sees. They come from the Pod’s limits, `resource_control` or the plan; without them there is no finding. It checks the bounds of a read pool, of buckets and of the in-memory engine only while they are in use.',
  ),
  sources: [
    'tikv/tikv: components/raftstore/src/store/config.rs, validate',
    'tikv/pd: pkg/schedule/config/config.go, Validate',
    'pingcap/tidb: pkg/config/config.go, Valid',
  ],
  example: {
    bad: exampleWith('v8.5.7', 'tikv:\n  raftstore.raft-max-inflight-msgs: 20000'),
    good: exampleWith('v8.5.7', 'tikv:\n  raftstore.raft-max-inflight-msgs: 1024'),
  },
  check: (cluster, context) => [
    ...ofCatalogue(cluster, context),
    ...refusalsOf('config/out-of-range', cluster, context),
  ],
};

const ofCatalogue = eachValue((setting, config) => {
  const { entry, key } = setting;
  const isBounded =
    (key.min !== undefined || key.max !== undefined) && !isRangeValidated(config.component, key.key);
  if (entry.value === undefined || !(isBounded || isUnsigned(key))) return undefined;
  const amount = amountOf(entry, key, config);
  // Programs in Go take zero for "not set".
  if (amount === undefined || (amount === 0 && !isRust(config))) return undefined;
  const isNegative = amount < 0 && isUnsigned(key);
  const isOutside = isBounded && !isWithin(amount, key, config);
  if (!isNegative && !isOutside) return undefined;
  const isRefused = isNegative || refusesRange(config.component, key.key, config.version);
  const bounds = boundsText(isOutside ? key : { min: 0 });
  return {
    at: entry.value,
    template: isRefused
      ? tr('{key} must be {bounds}: {program} refuses to start.')
      : tr('{key} should be {bounds}: {program} does not work with this value as written.'),
    args: { program: programName(config.component), key: entry.key, bounds: message(bounds) },
    severity: isRefused ? 'error' : 'warning',
    fixes: boundFixes(setting, config, amount),
  };
});
