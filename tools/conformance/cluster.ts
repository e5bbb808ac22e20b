/** Sizes, failures and policies against a running cluster of TiDB, PD and TiKV v8.5.0. `measurements/README.md` describes it. */
import { parse } from 'yaml';
import { importFiles } from '#core/generate/import/import';
import { check, simulate } from '#core/index';
import { rowCountFile } from './rows';
import type { Aim, CaseFile, Suite } from './suite';

interface Figures {
  readonly tables: readonly {
    readonly table: string;
    readonly imported?: {
      readonly rows: number;
      readonly sstPerRow: number;
      readonly regionBytesPerRow: number;
    };
  }[];
  readonly failures: readonly Failure[];
  readonly policies: readonly {
    readonly policy: string;
    readonly state: string;
    readonly statement: string;
  }[];
}

interface Failure {
  readonly kind: string;
  /** What was killed, as for `--fail`. */
  readonly fail: string;
  readonly pdLeader: string;
  readonly recoveredS: number;
}

interface Topology {
  readonly pd_servers: readonly {
    readonly host: string;
    readonly name: string;
    readonly client_port: number;
  }[];
}

export const cluster: Suite = {
  kind: 'aims',
  endings: ['.json', '.yaml', '.sql', '.csv.gz'],
  run(files) {
    const file = (name: string): CaseFile =>
      files.find(({ path }) => path === name) ?? { path: name, text: '' };
    const { tables, failures, policies } = JSON.parse(file('figures.json').text) as Figures;
    return [
      ...tables.flatMap(({ table, imported }) => {
        if (imported === undefined) return [];
        const answer = importFiles(
          [file('schema.sql'), rowCountFile(`shop.${table}`, imported.rows), file(`${table}.csv.gz`)],
          { language: 'en' },
        );
        const found = answer.ok ? answer.result.result.tables.find(({ sample }) => sample) : undefined;
        const { rowBytes = 0, indexBytes = 0 } = found?.sample ?? {};
        return [
          near(`a row of ${table} in Regions`, rowBytes + indexBytes, imported.regionBytesPerRow, 5),
          near(
            `a row of ${table} on disk after IMPORT INTO`,
            found?.diskPerLoadedRow ?? 0,
            imported.sstPerRow,
            15,
          ),
        ];
      }),
      ...failures.map((failure) => downtimeAim(failure, file('topology.yaml'), file('topology.plan.yaml'))),
      ...policies.map(({ policy, state, statement }): Aim => {
        const answer = check([file('policies.yaml'), { path: 'policies.sql', text: statement }]);
        const findings = answer.ok
          ? answer.result.files.find(({ path }) => path === 'policies.sql')?.findings
          : [];
        const isRefused = (findings ?? []).some(({ severity }) => severity === 'error');
        const wording = (hasError: boolean) => (hasError ? 'an error' : 'no error');
        return {
          name: `${policy}, which was ${state}`,
          wanted: wording(state === 'PENDING'),
          got: wording(isRefused),
          ok: answer.ok && isRefused === (state === 'PENDING'),
        };
      }),
    ];
  },
};

function near(name: string, bytes: number, measured: number, percent: number): Aim {
  const error = 100 * (bytes / measured - 1);
  return {
    name,
    wanted: `${measured} B ± ${percent} %`,
    got: `${bytes} B (${error.toFixed(1)} %)`,
    ok: Math.abs(error) <= percent,
  };
}

function downtimeAim({ kind, fail, pdLeader, recoveredS }: Failure, topology: CaseFile, plan: CaseFile): Aim {
  const { pd_servers: members } = parse(topology.text) as Topology;
  const leader = members.find(({ name }) => name === pdLeader);
  const answer = simulate(
    [
      {
        ...topology,
        text: `# regionwise: pd-leader=${leader?.host}:${leader?.client_port}\n${topology.text}`,
      },
      plan,
    ],
    { fail, untilMs: 600_000 },
  );
  const { low = 0, mid = 0, high = 0 } = (answer.ok && answer.result.client.recoveredMs) || {};
  const seconds = (ms: number) => (ms / 1000).toFixed(1);
  return {
    name: `downtime of ${kind}`,
    wanted: `a range around ${recoveredS} s`,
    got: `${seconds(mid)} s (${seconds(low)} to ${seconds(high)})`,
    ok: low <= 1000 * recoveredS && 1000 * recoveredS <= high,
  };
}
