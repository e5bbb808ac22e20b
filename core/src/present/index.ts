/** Exports the renderers of results for people and tools: summaries, Markdown, SARIF and baselines. */

export { type Baseline, baselineOf, readBaseline, withoutKnown } from './baseline';
export { changeDocument, changeWords, linksMost, stepFacts } from './change-document';
export { sarif } from './sarif';
export { changeSummary } from './summaries/change';
export { type DesignSummaryOptions, designSummary, machineSize } from './summaries/design';
export { serviceCosts } from './summaries/design/bill';
export { designNames, designTitle, factsOf } from './summaries/design-comparison';
export { repairCell, repairNote, serviceCell } from './summaries/failure-cells';
export { importSummary } from './summaries/import';
export { left, marked, ownCommand, right, type SummaryOptions } from './summaries/parts';
export { simulateSummary } from './summaries/simulate';
export { repairBlock } from './summaries/simulate/block-reason';
export { eventSentence } from './summaries/simulate-sections';
export { leadsWithOrder, nodeWords, roleTable, sizeSummary } from './summaries/size';
export {
  budgetScope,
  budgetTitle,
  bytesOf,
  componentName,
  isSized,
  type NamedPart,
  namedParts,
  roughBytesOf,
  tightest,
} from './summaries/size-budgets';
export { horizonOf, sizeLines } from './summaries/size-lines';
export { surviveSummary } from './summaries/survive';
export { whySummary } from './summaries/why';
export {
  type Cell,
  type Column,
  type ListItem,
  type Section,
  type Summary,
  type SummaryFigure,
  type Table,
  toValue,
} from './summary';
export { inlineMarkdown, summaryMarkdown, tableMarkdown } from './summary-markdown';
