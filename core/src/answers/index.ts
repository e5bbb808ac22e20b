/**
 * Exports the answers about a described cluster. The commands `survive`, `simulate`, `size`, `why` and `change` each
 * have a folder here.
 */

export { abbreviatedList } from '../base/messages/name-lists';
export { statusAdvice, statusFile } from './actions/measuring/status-command';
export { shellWord } from './actions/shell';
export { type DifferencePhrase, phrasesOf } from './change/difference/phrases';
export { bearingValues } from './conditions/ignored';
export { capacityConditions, isShortage, lacksCapacity } from './conditions/shortage';
export { isAboutAbsentNodes } from './judge/outage-first';
export { defaultStopMs } from './maintenance/stops';
export { judgingTakeDowns, type TakeDown, takeDownLines } from './maintenance/take-down';
export { hopTitle, kindTitle } from './network/names';
export { worstSiteLoss } from './network/site-loss';
export { siteWaitsOf } from './network/site-waits';
export { judgingObjectives, type NamedObjectiveJudgement } from './objectives/objectives';
export { quickCutOutcome } from './simulate/network/quick-outcome';
export { lossOutcome } from './simulate/outcome';
export { simulatingScript } from './simulate/simulate';
export { firstReasonOf, isEnough, orderReasons } from './size/order';
export { priceAfterOrder } from './size/prices/bill';
export { sizingVerdict } from './size/quick-size';
export { provenOf } from './size/schedule/expected';
export { sizeFigures } from './size/size';
export { optionHeadline } from './size/verdict/option-headline';
export { survivalOutcome, surviving } from './survive/survive';
export { symptomsOf } from './why/why';
