/** TiKV refuses a split value above its running maximum. Source: tikv/tikv coprocessor/config.rs. */

import { base, configured, table } from '../table';

/** Returns the cluster with these keys of the section `coprocessor`, each without its prefix `region-`. */
function limits(version: string, values: Readonly<Record<string, string | number>> = {}, more = ''): string {
  const pairs = Object.entries(values).map(([name, value]) => `coprocessor.region-${name}: ${value}`);
  return configured(`tikv: { ${[...pairs, more].filter(Boolean).join(', ')} }`, base).replace(
    'v8.5.1',
    version,
  );
}

const large = { 'split-size': '256MiB', 'split-keys': 2560000, 'max-size': '384MiB', 'max-keys': 3840000 };
const small = { 'max-size': '144MiB', 'max-keys': 1440000, 'split-size': '96MiB', 'split-keys': 960000 };
const restarting = 'server.grpc-concurrency: 9';
const set = (name: string, value: string | number) => `region-${name}\` = ${JSON.stringify(value)}`;

table('a change of the limits on Regions', [
  [
    'the split size alone is above the default maximum',
    limits('v7.5.6'),
    limits('v7.5.6', { 'split-size': '256MiB' }),
    [
      'refused: TiKV refuses',
      'above its coprocessor.region-max-size, which stays at 144MiB',
      'max-size: 384MiB',
      'max-keys: 3840000',
    ],
  ],
  [
    'the split keys alone are above the default maximum',
    limits('v8.5.1'),
    limits('v8.5.1', { 'split-keys': 4000000 }),
    ['refused: TiKV refuses', 'above its coprocessor.region-max-keys, which stays at 3840000'],
  ],
  [
    'the default comes back above the maximum that was derived from 96 MiB',
    limits('v8.5.1', { 'split-size': '96MiB' }),
    limits('v8.5.1'),
    ['refused: TiKV refuses', 'above its coprocessor.region-max-size, which stays at 144MiB'],
  ],
  [
    'a split size up to the derived maximum needs nothing else',
    limits('v7.5.6', { 'split-size': '128MiB' }),
    limits('v7.5.6', { 'split-size': '192MiB' }),
    [set('split-size', '192MiB')],
    ['refused'],
  ],
  [
    'each maximum rises first, and the rollback lowers it last',
    limits('v7.5.6'),
    limits('v7.5.6', large),
    [
      ...[set('max-size', '384MiB'), set('max-keys', 3840000), set('split-size', '256MiB')],
      ...[set('split-keys', 960000), set('split-size', '96MiB'), set('max-size', '144MiB')],
    ],
  ],
  [
    'each maximum falls last',
    limits('v8.5.1'),
    limits('v8.5.1', small),
    [
      set('split-size', '96MiB'),
      set('split-keys', 960000),
      set('max-size', '144MiB'),
      set('max-keys', 1440000),
    ],
  ],
  [
    'a default is set if TiKV runs with a derived value',
    limits('v8.5.1', { 'split-size': '96MiB' }),
    limits('v8.5.1', large),
    [set('max-size', '384MiB'), set('split-size', '256MiB'), 'rollback', set('max-size', '144MiB')],
  ],
  [
    'a restart derives the maximum anew',
    limits('v7.5.6'),
    limits('v7.5.6', { 'split-size': '256MiB' }, restarting),
    ['tiup reload'],
    ['refused'],
  ],
  [
    'from v8.5.3, a restart keeps the maximum',
    limits('v8.5.3'),
    limits('v8.5.3', { 'split-size': '512MiB' }, restarting),
    ['refused: TiKV refuses', 'above its coprocessor.region-max-size, which stays at 384MiB'],
  ],
]);
