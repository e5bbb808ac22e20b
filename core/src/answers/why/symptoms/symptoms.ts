/** Compares the stores of a dump, and adds what is odd to the answer of `why`. */

import { type Message, message, tr, wordingKey } from '../../../base/messages/message';
import type { Unrendered } from '../../../base/messages/rendered';
import { labelValue } from '../../../engines/placement/store/label';
import { isMachineLevel } from '../../../input/cluster/level-names';
import { diskOfStore } from '../../../model/budgets/disk/shown-disk';
import { takesNoReplicas } from '../../../model/disks/account/limits';
import type { NextStep } from '../../../model/results/next-step';
import { headlineOf } from '../../../model/results/outcome';
import type { ComparedStore, MarkedSymptom, SymptomResult } from '../../../model/results/symptom';
import { isHarmless } from '../../../model/results/symptom';
import { trouble, withCheck } from '../../../model/results/verdict';
import type { WhyResult } from '../../../model/results/why-result';
import { pdUrl } from '../../actions/pd-ctl';
import { isSameStep, withoutRepeatedSetup } from '../../diagnosis/advice/next-steps';
import { usedShare } from '../../diagnosis/store-state';
import { judgeCause, lackedFields, lacksDump, type Symptom } from './cause';
import { repairCauses } from './causes/repairs';
import { fullDisks, highDiskUse } from './disk-use';
import type { Evidence } from './evidence';
import { fewLeaders } from './few-leaders';
import { fewRegions } from './few-regions';
import { type FullStore, keysOf, type StoreField } from './fields';
import { fuller } from './fuller';
import { manyLeaders } from './many-leaders';
import { manySmallRegions } from './many-regions';
import { notLeaving } from './not-leaving';
import { notRepaired } from './not-repaired';
import { withNothingOdd, withoutOkMark } from './nothing-odd';
import { tooFewPeers } from './too-few-peers';

/** The worst symptoms come first. */
const allSymptoms: readonly Symptom[] = [
  notRepaired,
  notLeaving,
  tooFewPeers,
  fewRegions,
  fuller,
  fullDisks,
  fewLeaders,
  manyLeaders,
  manySmallRegions,
  highDiskUse,
];

const messages = {
  range: tr('{low} to {high}'),
  byDesign: tr('{symptom}, as expected'),
  likelyByDesign: tr('{symptom}, perhaps by design'),
  estimatedScores: tr(
    'The list of stores lacks {fields}, so PD’s scores are estimates. A missing weight counts as 1.',
  ),
  askPd: tr(
    'Let Regionwise check PD’s settings, schedulers and rules.<cli> If you cannot reach PD from here, save them with `regionwise collect` instead.</cli>',
  ),
};

interface Sighting {
  readonly symptom: Symptom;
  readonly store: FullStore;
  readonly result: Unrendered<SymptomResult>;
}

/** Returns the answer with the symptoms of one store, or of the whole cluster. The worst one leads, unless the mark is worse already. */
export function withSymptoms(modelled: Unrendered<WhyResult>, evidence: Evidence): Unrendered<WhyResult> {
  const answer = { ...modelled, assumptions: [...modelled.assumptions, ...scoreAssumptions(evidence)] };
  const sightings = sightingsOf(evidence, answer.store?.id);
  const [worst] = sightings;
  const lacked = evidence.lacking(['nodeState', ...allSymptoms.flatMap(({ fields }) => fields)]);
  if (worst === undefined) return { ...withNothingOdd(answer, evidence, lacked), symptoms: [] };
  const found = { symptoms: sightings.map(({ result }) => result), compared: comparedStores(evidence) };
  const headlines = headlinesOf(worst, sightings, evidence);
  if (isHarmless(worst.result)) {
    // A missing field may hide another symptom, or a harmful cause beside the harmless one.
    const open = [...lacked, ...sightings.flatMap((sighting) => fieldsForHarm(sighting, evidence))];
    if (open.length > 0 && answer.outcome.status === 'ok') {
      const doubts = headlines.map((symptom) => message(messages.likelyByDesign, { symptom }));
      return { ...withoutOkMark(answer, evidence, open, doubts), ...found };
    }
    const calm = headlineOf('ok', ...headlines.map((symptom) => message(messages.byDesign, { symptom })));
    return {
      ...answer,
      ...found,
      outcome: {
        ...withCheck(answer.outcome, { what: 'symptoms' }),
        ...(answer.outcome.status === 'ok' && calm),
      },
    };
  }
  // Stuck Regions are worse than a store that only differs, and the order of the steps of a repair matters.
  const isStuck = Boolean(answer.overall?.regions.stuck);
  const isRepair = worst.symptom.causes === repairCauses;
  const isFull = takesNoReplicas(evidence.described, worst.store);
  const keepsSteps =
    answer.next.length > 0 && (isStuck || isRepair || isFull || answer.outcome.status === 'failed');
  return {
    ...answer,
    ...found,
    outcome: withCheck(
      answer.outcome,
      { what: 'symptoms', trouble: trouble('warning', ...headlines) },
      !isStuck || (isRepair && !worst.symptom.isOfCluster),
    ),
    next: keepsSteps ? answer.next : stepsFirst(stepsFor(worst, evidence), answer.next),
  };
}

/** Returns the wordings of the worst symptom, the longest first. They count all stores that have it. */
function headlinesOf(worst: Sighting, sightings: readonly Sighting[], evidence: Evidence): Message[] {
  const { describe, several } = worst.symptom;
  const stores = sightings.flatMap(({ symptom, store, result }) =>
    symptom === worst.symptom && isHarmless(result) === isHarmless(worst.result) ? store : [],
  );
  // The name of a Pod can be too long for a headline.
  if (several === undefined || stores.length === 1)
    return [evidence.addressOf(worst.store), String(worst.store.id)].map((name) =>
      describe(evidence, worst.store, name),
    );
  const sorted = stores.toSorted((a, b) => several.figure(a) - several.figure(b));
  const argsAt = (index: number) => describe(evidence, sorted.at(index) ?? worst.store, '').args;
  const args = Object.entries(argsAt(0)).map(([key, low]) => {
    const high = argsAt(-1)[key] ?? low;
    return [key, wordingKey(low) === wordingKey(high) ? low : message(messages.range, { low, high })];
  });
  const all = { ...Object.fromEntries(args), stores: stores.length };
  return [several.words, several.words.short ?? several.words].map((words) => message(words, all));
}

/** Names the inputs of PD's scores for which the model of its schedulers has used defaults. */
function scoreAssumptions(evidence: Evidence): Message[] {
  const lacked = evidence.lacking([
    'leaderCount',
    'leaderWeight',
    'regionSizeMib',
    'regionWeight',
    'availableBytes',
  ]);
  return lacked.length === 0 ? [] : [message(messages.estimatedScores, { fields: keysOf(lacked) })];
}

/** Returns the symptoms of one store or of all. The harmless ones come last. */
function sightingsOf(evidence: Evidence, storeId?: number): Sighting[] {
  return allSymptoms
    .flatMap((symptom) => {
      const { what, has, isOfCluster } = symptom;
      const odd = new Set(evidence.given(...symptom.fields) && symptom.find(evidence));
      return evidence.tikv
        .flatMap(({ store }) => (odd.has(store) ? store : []))
        .filter(({ id }) => storeId === undefined || (id === storeId && !isOfCluster))
        .map((store) => {
          const address = evidence.addressOf(store);
          const causes = symptom.causes.map((cause) => judgeCause(cause, evidence, { store, has }));
          const text = symptom.describe(evidence, store, address);
          const disk = symptom.isAboutSpace && diskOfStore(evidence.described, address)?.account;
          return {
            symptom,
            store,
            result: {
              what,
              subject: isOfCluster ? 'cluster' : address,
              text,
              ...(text.template.short && { short: message(text.template.short, text.args) }),
              causes,
              ...(disk && { disk }),
            },
          };
        });
    })
    .sort((a, b) => Number(isHarmless(a.result)) - Number(isHarmless(b.result)));
}

/** Returns the symptoms of all stores, each also in words that leave out its store. */
export function markedSymptoms(evidence: Evidence): Unrendered<MarkedSymptom>[] {
  return sightingsOf(evidence).map(({ symptom, store, result }) => {
    const { args } = symptom.describe(evidence, store, result.subject);
    const { unnamed } = symptom;
    return {
      ...result,
      ...(unnamed && {
        unnamed: { text: message(unnamed, args), short: message(unnamed.short ?? unnamed, args) },
      }),
    };
  });
}

/** Returns the fields that the harmful causes of a symptom lack. */
function fieldsForHarm({ symptom, store }: Sighting, evidence: Evidence): StoreField[] {
  return symptom.causes.flatMap((cause) => (cause.isHarmless ? [] : lackedFields(cause, evidence, store)));
}

/** Puts the steps for the headline's symptom before the others. */
function stepsFirst(
  own: readonly Unrendered<NextStep>[],
  others: readonly Unrendered<NextStep>[],
): Unrendered<NextStep>[] {
  // If both lists have a step, the words of `others` stay, because they name the store.
  const first = own.map((step) => ({
    ...step,
    title: (others.find((other) => isSameStep(other, step)) ?? step).title,
  }));
  return withoutRepeatedSetup([
    ...first,
    ...others.filter((step) => !own.some((one) => isSameStep(one, step))),
  ]);
}

/** Returns the cure, or else the one command that decides between the causes. */
function stepsFor(
  { symptom, store, result: { causes } }: Sighting,
  evidence: Evidence,
): Unrendered<NextStep>[] {
  const cures = causes.flatMap(({ status, harmless, next }) => (status === 'found' && !harmless ? next : []));
  // A cure often undoes a setting, so no screen may leave it out.
  if (cures.length > 0)
    return withoutRepeatedSetup(
      cures.map((step) => (step.isFallback || step.procedure ? step : { ...step, isVital: true })),
    );
  const likeliest = causes.find(({ status }) => status === 'unseen');
  const cause = symptom.causes.find(({ id }) => id === likeliest?.id);
  // If its own dumps point to a cause by design, further dumps would not settle it.
  const isHinted = cause?.isHarmless && cause.needs && !lacksDump(cause, evidence);
  if (likeliest && cause && (isHinted || lackedFields(cause, evidence, store).length > 0))
    return withoutRepeatedSetup(likeliest.next);
  if (symptom.causes.some((cause) => lacksDump(cause, evidence)))
    return evidence.step(message(messages.askPd), `regionwise why --pd ${pdUrl(evidence.target())}`);
  return withoutRepeatedSetup(
    causes.flatMap(({ status, next }) => (status === 'unseen' ? next : [])).slice(0, 2),
  );
}

function comparedStores({ tikv, levels }: Evidence): ComparedStore[] {
  const level = levels().find((key) => !isMachineLevel(key));
  return tikv
    .filter(({ state }) => state !== 'Tombstone')
    .map(({ node, store, reported }) => ({
      address: node.id,
      place: level === undefined ? '' : labelValue(store, level),
      leaders: store.leaderCount,
      regions: store.regionCount,
      fill: reported?.availableBytes ? usedShare(store) : null,
      ...(reported?.leaders === undefined && { lacksLeaders: true }),
      ...(reported?.regions === undefined && { lacksRegions: true }),
    }));
}
