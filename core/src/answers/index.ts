/** One folder for each question about a described cluster: `survive`, `simulate`, `size`, `why` and `change`. */

export { shellWord } from './actions/shell';
export { differenceOf } from './change/difference/difference';
export { type Phrase, phrasesOf } from './change/difference/phrases';
export { listed } from './conditions/name-lists';
export { judgingObjectives, type ObjectiveJudgement } from './objectives/objectives';
export { lossOutcome } from './simulate/outcome';
export { simulatingScript } from './simulate/simulate';
export { priceAfterOrder } from './size/bill';
export { dateAfter, monthName } from './size/dates';
export type { SafeCount } from './size/lasting';
export { isEnough, reasons } from './size/order';
export { sizeFigures } from './size/size';
export { survivalOutcome, surviving } from './survive/survive';
export { judgingTakeDowns, type TakeDown, takeDownLines } from './survive/take-down';
