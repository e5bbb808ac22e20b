import { strict as assert } from 'node:assert';
import {
  areValidSettings,
  electionRange,
  peerDownMs,
  type RaftstoreSettings,
  raftstoreDefaults,
} from '#core/engines/raft/tikv/settings';

const mib = 1024 ** 2;
const newest = raftstoreDefaults('v8.5.0');

describe('how TiKV drives Raft', () => {
  const versions: readonly (readonly [string, Partial<RaftstoreSettings>])[] = [
    ['v5.0.1', { hibernateRegions: false, logGcBytesLimit: 72 * mib }],
    ['v5.2.0', { hibernateRegions: true, maxApplyUnpersisted: 0 }],
    ['v7.5.0', { logGcCountLimit: 73_728, maxApplyUnpersisted: 0 }],
    ['v8.2.0', { logGcBytesLimit: 72 * mib, maxApplyUnpersisted: 1024 }],
    ['v8.4.0', { logGcBytesLimit: 192 * mib, logGcCountLimit: 196_608 }],
    ['nightly', { logGcBytesLimit: 192 * mib, hibernateRegions: true }],
  ];
  for (const [version, expected] of versions) {
    it(`has the defaults of ${version}, and starts with them`, () => {
      const settings = raftstoreDefaults(version);
      assert.deepEqual({ ...settings, ...expected }, settings);
      assert.ok(areValidSettings(settings));
    });
  }

  const wrong: readonly Partial<RaftstoreSettings>[] = [
    { heartbeatTicks: 0 },
    { heartbeatTicks: 10 },
    { minElectionTicks: 9 },
    { minElectionTicks: 30, maxElectionTicks: 30 },
    { logGcThreshold: 0 },
    { logGcBytesLimit: 0 },
    { maxLeaderLeaseMs: 9001 },
    { baseTickMs: 500 },
    { staleCheckMs: 19_999 },
    { abnormalLeaderMissingMs: 299_999 },
    { maxLeaderMissingMs: 599_999 },
    { leaderTransferMaxLogLag: 9 },
  ];
  for (const change of wrong) {
    it(`refuses ${JSON.stringify(change)}`, () => assert.ok(!areValidSettings({ ...newest, ...change })));
  }

  it('takes a longer election timeout', () =>
    assert.ok(areValidSettings({ ...newest, minElectionTicks: 50, maxElectionTicks: 60 })));

  it('draws timeouts between one and two election timeouts by default', () => {
    assert.deepEqual(electionRange(newest), [10, 20]);
    assert.deepEqual(electionRange({ ...newest, minElectionTicks: 50, maxElectionTicks: 60 }), [50, 60]);
  });

  it('reports a member as down no sooner than after two checks if it may hibernate', () => {
    const hasty = { ...newest, maxPeerDownMs: 60_000 };
    assert.equal(peerDownMs(newest), 600_000);
    assert.equal(peerDownMs(hasty), 600_000);
    assert.equal(peerDownMs({ ...hasty, hibernateRegions: false }), 60_000);
  });
});
