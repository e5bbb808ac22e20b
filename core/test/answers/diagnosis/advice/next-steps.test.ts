import { strict as assert } from 'node:assert';
import { join } from 'node:path';
import type { NodeName } from '#core/answers/actions/processes';
import { nextSteps } from '#core/answers/diagnosis/advice/next-steps';
import type { ClusterTrouble, ObstacleReason, TroubledStore } from '#core/answers/diagnosis/advice/trouble';
import { rendered } from '#core/base/messages/rendered';
import type { NextStep } from '#core/model/results/next-step';
import { type FixtureCommand, runFixtures } from '../../../fixtures';

/** A cluster without trouble: each case says what is different. */
const well: ClusterTrouble = {
  platform: 'tiup',
  cluster: 'shop',
  version: 'v8.5.0',
  pdAddress: '10.0.0.1:2379',
  pd: 'quorum',
  pdFailed: [],

  stores: [],
  liveNodes: [],
  deadNodes: [],
  noQuorumShare: 0,
  noCopyShare: 0,
  missingCopyShare: 0,
  tidbLost: false,
  obstacles: [],
};

const { pdAddress: _, ...leaderless } = well;

const onKubernetes = { platform: 'kubernetes', namespace: 'db', pdAddress: 'shop-pd-0' } as const;

const states = ['Down', 'Disconnected', 'Offline'] as const;
const reasons: readonly ObstacleReason[] = [
  'isolation-level',
  'low-space',
  'low-space-ratio',
  'too-few-stores',
  'label-constraint',
  'halted',
  'limit-zero',
  'disk-full',
  'scheduler-off',
  'leaders-held',
  'slow-store',
  'merge-within-tables',
  'rules-off',
  'failover-room',
  'removing-stuck',
];

/**
 * `next pd=lost pd-failed=A,B down=ADDR#ID offline=ADDR#ID no-quorum missing low-space=ADDR isolation-level@zone=`: a
 * word that stands alone is a share of a half. `silent`, `forgotten` and `emptied` tell more of stores that are named already; with
 * `tiflash=N` the obstacles are about TiFlash, of which N nodes stay. `away=50`: minutes after which all is back; `together`: what was away at once; `no-member`: nobody of PD is left. Each step
 * is its title, the commands and what not to do.
 */
const next: FixtureCommand = ({ args }) => {
  const list = (name: string) => args.get(name)?.split(',') ?? [];
  const share = (name: string) => (args.has(name) ? 0.5 : 0);
  const trouble: ClusterTrouble = {
    ...(args.has('no-member') ? leaderless : well),
    ...(args.has('kubernetes') ? onKubernetes : {}),
    ...(args.has('v2') ? { operator: 'v2' } : {}),
    ...(args.has('nameless') ? { cluster: '', version: '', pdAddress: '', namespace: '' } : {}),
    ...(args.has('version') ? { version: args.get('version') ?? '' } : {}),
    ...(args.has('cluster') ? { cluster: args.get('cluster') ?? '' } : {}),
    together: list('together'),
    pd: args.get('pd') === 'lost' ? 'lost' : args.get('pd') === 'unknown' ? 'unknown' : 'quorum',
    pdFailed: list('pd-failed'),

    stores: states
      .flatMap((state) => list(state.toLowerCase()).map((text) => storeOf(text, state)))
      .map((store) => ({
        ...store,
        ...(list('silent').includes(store.address) ? { isSilent: true } : {}),
        ...(list('emptied').includes(store.address) ? { isEmptied: true } : {}),
        ...(list('forgotten').includes(store.address) ? { isForgotten: true } : {}),
      })),
    liveNodes: [
      ...nodes('pd', args.has('no-member') ? [] : [args.has('kubernetes') ? 'shop-pd-0' : '10.0.0.1:2379']),
      ...nodes(
        'tikv',
        args.has('up') ? list('up') : [args.has('kubernetes') ? 'shop-tikv-0' : '10.0.1.9:20160'],
      ),
    ],
    deadNodes: [
      ...nodes('pd', list('pd-failed')),
      ...nodes(
        'tikv',
        ['down', 'disconnected', 'silent'].flatMap(list).map((text) => storeOf(text, 'Down').address),
      ).filter(({ id }) => !list('forgotten').includes(id)),
      ...nodes('tidb', args.has('tidb-lost') ? ['10.0.0.9:4000'] : []),
    ],
    hasTls: args.has('tls'),
    noQuorumShare: share('no-quorum'),
    noCopyShare: share('lost'),
    missingCopyShare: share('missing'),
    tidbLost: args.has('tidb-lost'),
    ...(args.has('away') ? { away: { forMs: Number(args.get('away')) * 60_000, downMs: 1_800_000 } } : {}),
    obstacles: [...args.keys()].flatMap((word) => {
      const [name, detail] = word.split('@');
      const reason = reasons.find((one) => one === name);
      if (reason === undefined) return [];
      const tiflash = args.has('tiflash') ? { tiflash: { nodes: Number(args.get('tiflash')) } } : {};
      return [{ reason, stores: list(word), ...detailOf(reason, detail), ...tiflash }];
    }),
  };
  return rendered<readonly NextStep[]>(nextSteps(trouble), args.has('zh-cn') ? 'zh-cn' : 'en')
    .flatMap(({ title, setup = [], commands, unless }) => [
      `- ${title}`,
      ...[...setup, ...commands].flatMap((command) => command.split('\n')).map((command) => `    ${command}`),
      ...(unless === undefined ? [] : [`  ! ${unless}`]),
    ])
    .join('\n');
};

function nodes(role: NodeName['role'], ids: readonly string[]): NodeName[] {
  return ids.map((id) => ({ id, role }));
}

function storeOf(text: string, state: TroubledStore['state']): TroubledStore {
  const [address = '', id] = text.split('#');
  return { address, state, ...(id === undefined ? {} : { id: Number(id) }) };
}

function detailOf(reason: ObstacleReason, detail: string | undefined) {
  if (detail === undefined) return {};
  if (reason === 'isolation-level') return { level: detail };
  return reason === 'label-constraint' ? { rule: detail } : { setting: detail };
}

describe('next steps', () => {
  runFixtures(join(import.meta.dirname, 'testdata'), { next });

  it('are empty if nothing is wrong', () => {
    assert.deepEqual(nextSteps(well), []);
  });
});
