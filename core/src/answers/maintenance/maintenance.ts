/** Answers the `maintenance` command: whether machines may be stopped on purpose, and in which waves. */

import { sum } from '../../base/collections/sum';
import { type Language, message, tr } from '../../base/messages/message';
import { paragraph } from '../../base/messages/punctuation';
import { rendered, type Unrendered } from '../../base/messages/rendered';
import { type Result, refused } from '../../base/result';
import { printDuration } from '../../base/units/print';
import type { Description } from '../../model/description/describe';
import { holdsRegions } from '../../model/description/stores';
import type { BlockedMachine, MaintenanceResult, Wave } from '../../model/results/maintenance-result';
import type { OutcomeStatus } from '../../model/results/outcome';
import { locationStep } from '../diagnosis/advice/collect';
import { commandTargetOf } from '../diagnosis/advice/command-target';
import { whyNotComputable } from '../judge/computable';
import { survivalClasses } from '../judge/data-classes';
import { withOutageFirst } from '../judge/outage-first';
import { outageNow } from '../judge/outage-now';
import { assumptionsOf } from '../survive/assumptions';
import { downDomains } from '../survive/question';
import { domainOfStop, findingWaves, type MaintenanceFacts } from './findings';
import { cureOf, harmOf } from './harm';
import { storesOf } from './machines';
import { namedParts } from './named-parts';
import { maintenanceOutcome } from './outcome';
import { maintenanceRemarks } from './remarks';
import { sideStepsOf } from './side-steps';
import { waveSteps } from './steps/steps';
import { defaultStopMs, type JudgedStop, StopJudge } from './stops';
import { type MaintenanceWork, precautionsOf } from './work';

export interface MaintenanceRequest {
  readonly language: Language;
  /** The parts that stop, in the syntax of `--fail`. The default is every machine. */
  readonly stop?: readonly string[] | undefined;
  /** The time that each machine stays off. */
  readonly forMs?: number | undefined;
  /** The failure domains that are down already. */
  readonly down?: readonly string[] | undefined;
}

const messages = {
  refusedRules: tr(
    'No stop can be judged, because no store matches one of the placement rules.<cli> `regionwise check` names it.</cli>',
  ),
  waits: tr(
    'Besides the stop itself, a wave with a store is assumed to take {stores}, and any other wave {others}. After heavy writes, a store needs longer to catch up.',
  ),
};

/**
 * The time for the checks, the moves of the leaders and the start. A store reports that it is busy for up to 5 minutes
 * after its start (tikv/tikv, `min-pending-apply-region-count`).
 */
const waitsMs = { stores: 10 * 60_000, others: 2 * 60_000 };

/** Returns the answer, yielding every few milliseconds. Unknown names and rules that cannot be judged are a problem. */
export function* planningMaintenance(
  described: Description,
  { language, stop, forMs = defaultStopMs, down = [] }: MaintenanceRequest,
): Generator<void, Result<MaintenanceResult>> {
  const failed = downDomains(described, down);
  if (!failed.ok) return failed;
  const judge = StopJudge.of(described, failed.result, forMs);
  if (judge === undefined) {
    const problem = whyNotComputable(survivalClasses(described));
    return problem ? { ok: false, problem } : refused(messages.refusedRules);
  }
  const named = stop === undefined ? undefined : namedParts(judge.described, stop);
  if (named?.ok === false) return named;
  const findings = yield* findingWaves(judge, named?.result ?? [], failed.result);
  // Missing replicas do not bear on a stop without TiKV.
  const ignoresData = storesOf(findings.machines).length === 0 && outageNow(described) === undefined;
  const result = ignoresData ? resultOf(findings) : withOutageFirst(resultOf(findings), described);
  return { ok: true, result: rendered<MaintenanceResult>(result, language) };
}

/** Returns the answer for a script. A mark that is worse for another reason, such as an unread file, proves nothing. */
export function safetyFor(
  own: OutcomeStatus,
  shown: OutcomeStatus = own,
): NonNullable<MaintenanceResult['together']>['answer'] {
  if (shown === 'ok' || shown === 'warning') return 'safe';
  return own === 'failed' && shown === 'failed' ? 'unsafe' : 'unknown';
}

function resultOf(findings: MaintenanceFacts): Unrendered<MaintenanceResult> {
  const { judge, named, kind, down, together } = findings;
  const { described, forMs } = judge;
  const work: MaintenanceWork = {
    described,
    down: judge.down,
    forMs,
    waves: findings.waves.map(({ machines, breaches }) => ({
      machines,
      pinsLeaders: breaches.some(({ what }) => what === 'leader-moves'),
    })),
  };
  const steps = waveSteps(work);
  const waves = findings.waves.map((stop, index) => ({
    ...waveOf(judge, stop),
    steps: steps[index] ?? [],
  }));
  const outcome = maintenanceOutcome(findings);
  const [main, ...others] = judge.models;
  return {
    schema: 'regionwise/maintenance/1',
    cluster: described.name,
    path: described.path,
    outcome,
    stop: named.map(({ path }) => path),
    forMs,
    kind,
    together: together
      ? { answer: safetyFor(outcome.status), unavailable: together.after.unavailable }
      : null,
    waves,
    blocked: findings.blocked.flatMap((stop) => blockedMachineOf(judge, stop)),
    down,
    totalMs: sum(waves.map(({ ms }) => ms)),
    next: [
      ...sideStepsOf(findings, work),
      ...(kind === 'pod' ? [locationStep(commandTargetOf(described, []))] : []),
    ],
    assumptions: [
      message(messages.waits, {
        stores: printDuration(waitsMs.stores),
        others: printDuration(waitsMs.others),
      }),
      ...assumptionsOf({ main, others }),
    ],
    statements: maintenanceRemarks(findings, precautionsOf(work)),
  };
}

function waveOf(judge: StopJudge, stop: JudgedStop): Omit<Wave, 'steps'> {
  const { machines, status, after } = stop;
  const nodes = machines.flatMap((machine) => machine.nodes);
  const domain = domainOfStop(judge, stop);
  return {
    machines: machines.map(({ name }) => name),
    nodes: nodes.map(({ id }) => id),
    ...(domain && { domain }),
    status,
    ...(after.cpu && { cpu: after.cpu }),
    ms: judge.forMs + (nodes.some(holdsRegions) ? waitsMs.stores : waitsMs.others),
  };
}

function blockedMachineOf(judge: StopJudge, stop: JudgedStop): Unrendered<BlockedMachine>[] {
  const [breach] = stop.breaches;
  if (breach === undefined) return [];
  return stop.machines.map(({ name, nodes }) => ({
    machine: name,
    nodes: nodes.map(({ id }) => id),
    reason: paragraph([harmOf(judge, stop, breach), cureOf(judge, stop, breach)]),
  }));
}
