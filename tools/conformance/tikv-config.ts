/**
 * Settings with the reply of a real TiKV v8.5.0 on 16 cores and 64 GiB: `check` must have an error where TiKV refuses them, and none
 * where it starts. What passes `--config-check` and then kills the start counts as refused.
 */
import { check } from '#core/index';
import { exampleTopology } from '../../core/test/examples/topology';
import type { Aim, CaseFile, Suite } from './suite';

const missedMax = 0.05;
const falseMax = 0.02;

/** TiUP or PD compares a store's labels with `location-labels`. TiKV does not know that list, so it is no judge of these rules. */
const ofOtherJudges = new Set(['labels/missing-level', 'labels/unknown-key']);

/** A row of `--config-check` has `settings`, a row of a real start has `yaml`. */
interface Row {
  readonly settings?: string;
  readonly configCheck?: { readonly exit: number };
  readonly yaml?: string;
  readonly start?: string;
}

interface Judged {
  readonly settings: string;
  readonly isRefused: boolean;
  readonly errors: readonly string[];
  readonly otherErrors: readonly string[];
}

export const tikvConfig: Suite = {
  kind: 'aims',
  endings: ['.json'],
  run(files) {
    const all = [...verdictsOf(files)].map(([settings, isRefused]) => judged(settings, isRefused));
    const refused = all.filter(({ isRefused }) => isRefused);
    const accepted = all.filter(({ isRefused }) => !isRefused);
    const unjudged = accepted.filter(({ otherErrors }) => otherErrors.length > 0);
    return [
      share('refusals without an error', refused, ({ errors }) => errors.length === 0, missedMax),
      share('accepted settings with an error', accepted, ({ errors }) => errors.length > 0, falseMax),
      {
        name: 'TiKV is no judge',
        wanted: 'only settings with labels, which TiUP or PD refuses',
        got:
          unjudged.map(({ settings, otherErrors }) => `${settings} (${otherErrors.join(', ')})`).join('; ') ||
          'none',
        ok: unjudged.every(({ settings }) => hasLabels(settings)),
      },
    ];
  },
};

/** Whether TiKV refuses, by the text of the settings. */
function verdictsOf(files: readonly CaseFile[]): Map<string, boolean> {
  const verdicts = new Map<string, boolean>();
  for (const { text } of files) {
    const parsed: unknown = JSON.parse(text);
    const rows: readonly Row[] = Array.isArray(parsed) ? parsed : [];
    for (const { settings, configCheck, yaml, start } of rows) {
      const name = settings ?? yaml;
      const isRefused = configCheck === undefined ? start !== 'starts' : configCheck.exit !== 0;
      if (name !== undefined) verdicts.set(name, isRefused || verdicts.get(name) === true);
    }
  }
  return verdicts;
}

function hasLabels(settings: string): boolean {
  return settings.includes('server.labels');
}

/** Labels belong to one store; all else is shared. */
function topology(settings: string): string {
  const head = '# regionwise: version=v8.5.0\nserver_configs:\n';
  if (!hasLabels(settings)) return `${head}  tikv: ${settings}\n${exampleTopology()}`;
  return `${head}  pd: { replication.location-labels: [zone, host] }
pd_servers: [{ host: 10.0.0.1 }, { host: 10.0.0.2 }, { host: 10.0.0.3 }]
tikv_servers:
  - { host: 10.0.1.1, config: ${settings} }
  - { host: 10.0.1.2, config: { server.labels: { zone: z2, host: h2 } } }
  - { host: 10.0.1.3, config: { server.labels: { zone: z3, host: h3 } } }
`;
}

function judged(settings: string, isRefused: boolean): Judged {
  const answer = check([
    { path: 'topology.yaml', text: topology(settings) },
    { path: 'topology.plan.yaml', text: 'hardware:\n  tikv: { cpu: 16, memory: 64 GiB }\n' },
  ]);
  if (!answer.ok) throw new Error(`check refuses ${settings}`);
  const findings = answer.result.files.flatMap((file) => file.findings);
  const codes = [...new Set(findings.filter(({ severity }) => severity === 'error').map(({ code }) => code))];
  return {
    settings,
    isRefused,
    errors: codes.filter((code) => !ofOtherJudges.has(code)),
    otherErrors: codes.filter((code) => ofOtherJudges.has(code)),
  };
}

function share(name: string, all: readonly Judged[], isWrong: (one: Judged) => boolean, most: number): Aim {
  const wrong = all.filter(isWrong);
  const percent = ((100 * wrong.length) / all.length).toFixed(1);
  const names = wrong.map(({ settings, errors }) => `\n       ${settings} ${errors.join(', ')}`.trimEnd());
  return {
    name,
    wanted: `at most ${100 * most} %`,
    got: `${wrong.length} of ${all.length} (${percent} %)${names.join('')}`,
    ok: all.length > 0 && wrong.length <= most * all.length,
  };
}
