import { strict as assert } from 'node:assert';
import { check, simulate } from '#core/index';
import type { SimulateResult } from '#core/model/results/results';

export interface Setup {
  /** The plan's `workload`, in braces. */
  readonly workload: string;
  /** The lines of the scenario after `topology`. */
  readonly scenario: string;
  readonly stores?: number;
  readonly disk?: string;
  readonly tikv?: string;
  readonly formulas?: string;
  /** Further lines of the plan. */
  readonly more?: string;
}

/** Equal stores of v8.5.0, on which a byte takes half a byte. */
function filesOf({
  workload,
  scenario,
  stores = 4,
  disk = 'size: 1 TB, bandwidth: 2 GB/s',
  tikv = '',
  formulas = '',
  more = '',
}: Setup) {
  const hosts = Array.from({ length: stores }, (_, at) => `{ host: 10.0.0.${at + 1} }`);
  const topology = `server_configs: { tikv: { ${tikv} } }
pd_servers: [{ host: 10.0.5.1 }, { host: 10.0.5.2 }, { host: 10.0.5.3 }]
tidb_servers: [{ host: 10.0.6.1 }, { host: 10.0.6.2 }]
tikv_servers: [${hosts.join(', ')}]
`;
  const plan = `version: v8.5.0
workload: ${workload}
hardware: { tikv: { cpu: 32, memory: 64 GiB, disks: [{ path: /, ${disk} }] } }
formulas: { compression_ratio: 0.5, space_amplification: 1, ${formulas} }
${more}
`;
  return [
    { path: 'topology.yaml', text: topology },
    { path: 'topology.plan.yaml', text: plan },
    { path: 'a.scenario.yaml', text: `topology: topology.yaml\n${scenario}\n` },
  ];
}

export function simulated(
  setup: Setup,
): Required<Pick<SimulateResult, 'series' | 'writes' | 'splits' | 'merges'>> & SimulateResult {
  const answer = simulate(filesOf(setup), { scenario: 'a.scenario.yaml' });
  assert.ok(answer.ok, answer.ok ? '' : answer.problem);
  const { series, writes, splits = Number.NaN, merges = Number.NaN } = answer.result;
  assert.ok(series !== undefined && writes !== undefined);
  return { ...answer.result, series, writes, splits, merges };
}

/** What `simulate` refuses the scenario with, and whether `check` has an error in it. */
export function refused(setup: Setup): { readonly problem: string; readonly isChecked: boolean } {
  const answer = simulate(filesOf(setup), { scenario: 'a.scenario.yaml' });
  const checked = check(filesOf(setup));
  const findings = checked.ok
    ? checked.result.files.find(({ path }) => path === 'a.scenario.yaml')?.findings
    : [];
  return {
    problem: answer.ok ? '' : answer.problem,
    isChecked: findings?.some(({ severity }) => severity === 'error') === true,
  };
}

export function assertNear(got: number | null | undefined, wanted: number, share: number): void {
  assert.ok(
    typeof got === 'number' && Math.abs(got - wanted) <= share * wanted,
    `${got} is not within ${share} of ${wanted}`,
  );
}
