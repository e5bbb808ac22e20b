/** Exports the renderers of results for people and tools: summaries, Markdown, SARIF and baselines. */

export { nextBlock, pasteBlocks } from '../answers/actions/questions';
export {
  type Baseline,
  baselineOf,
  looksLikeBaseline,
  readBaseline,
  withoutBaselineFindings,
} from './baseline';
export { changeDocument, changeHeadings, maxLinksPerStep, stepFacts } from './change-document';
export { type KeyFigure, wordedFigure } from './key-figure';
export { cutLinksIn, deadLinksIn, drawnLinksOf, reachesByZone } from './picture/cut';
export { type FollowedChoice, type FollowedRequest, followedRequestOf } from './picture/followed';
export { addressOf, componentKeyOf, machinesIn } from './picture/machines';
export { pictureOf } from './picture/picture';
export { zoneRemarkAt, zoneRemarkWithout } from './picture/remarks';
export { topologyOf } from './picture/topology';
export { cannotStop, stoppedName, waveByNode, wavesName } from './picture/waves';
export { sarif } from './sarif';
export {
  asSentence,
  composeScreen,
  markedText,
  reasonOf,
  type Screen,
  type ScreenLine,
  stepNumbers,
  type TitledPart,
  withReason,
} from './screen';
export { changeSummary, listedRisks, refusalActions } from './summaries/change';
export { compareKeyFigures } from './summaries/compare/key-figures';
export { compareReason } from './summaries/compare/lead';
export { compareTroubles } from './summaries/compare/statements';
export { compareSummary } from './summaries/compare/summary';
export { fatalLoss, survivalHeadline, survivedLosses } from './summaries/compare/survival';
export {
  changeText,
  compareTable,
  equalRowsText,
  pendingFigure,
} from './summaries/compare/table';
export { compareWaits } from './summaries/compare/waits';
export { designSummary } from './summaries/design';
export { priceSourceText, purchaseNotes } from './summaries/design/bill';
export {
  designComparisonFigures,
  designNames,
  designTitle,
  differencesOf,
  waitFigures,
} from './summaries/design/comparison';
export { diskFigures, diskNotes, repairNotes } from './summaries/design/disks';
export { machineCountOf } from './summaries/design/key-figures';
export { machineSize, machineTable } from './summaries/design/machines';
export { poolLines, poolList } from './summaries/design/pools';
export { cheaperDesign, type DesignSummaryOptions } from './summaries/design/steps';
export { repairCell, repairNote, serviceCell } from './summaries/failure-cells';
export { importSummary } from './summaries/import';
export { maintenanceSummary } from './summaries/maintenance/summary';
export { memoryRowsSection } from './summaries/memory/rows';
export { hasEstimatedReads, hitRateKey, memorySizesSections } from './summaries/memory/sizes';
export { networkSummary } from './summaries/network/summary';
export { allClustersSummary } from './summaries/overview/all-clusters';
export { oneClusterSummary } from './summaries/overview/one-cluster';
export { overviewSummary } from './summaries/overview/summary';
export {
  commandForSameCluster,
  leftColumn,
  markedValue,
  rightColumn,
  type SummaryOptions,
} from './summaries/parts';
export { arePriced, remedyCost, remedyFigure, remedyNote } from './summaries/remedies';
export { serviceCosts } from './summaries/service-costs';
export { simulateSummary } from './summaries/simulate';
export { headlineClause, simulateBrief } from './summaries/simulate/brief';
export { simulateKeyFigures } from './summaries/simulate/key-figures';
export {
  hasRegionTable,
  type RegionTable,
  type ReplicaMark,
  regionTable,
  regionWords,
  replicaMarks,
  shownExamples,
  storySpeaker,
} from './summaries/simulate/region-table';
export { sizeSummary } from './summaries/size';
export { doubtsOf } from './summaries/size/assumed';
export { shortageSections } from './summaries/size/basis';
export {
  budgetScope,
  budgetTitle,
  componentName,
  isMainPartKnown,
  type NamedPart,
  namedParts,
  printBudgetBytes,
  printBudgetBytesRoughly,
  tightestBudgetOf,
} from './summaries/size/budgets';
export { holdingSection } from './summaries/size/headroom';
export { costFigure, sizeKeyFigures } from './summaries/size/key-figures';
export {
  comparisonSection,
  guessSentences,
  horizonMonthsOf,
  sizeLines,
} from './summaries/size/lines';
export { ordersTable } from './summaries/size/orders';
export { roomSection } from './summaries/size/room';
export { printNodeHardware } from './summaries/size/sections';
export { surviveSummary } from './summaries/survive';
export { showsDiskParts, whySummary } from './summaries/why';
export { namedAccount } from './summaries/why/figures';
export { type SymptomHint, symptomHint } from './summaries/why/symptoms';
export { yearlyFigures } from './summaries/yearly';
export {
  type Cell,
  type Column,
  type ListItem,
  type Section,
  type Statement,
  type Summary,
  type Table,
  toValue,
  type Value,
} from './summary';
export {
  inlineMarkdown,
  reasonMarkdown,
  summaryMarkdown,
  summaryParagraphs,
  tableMarkdown,
  withNamesAsText,
} from './summary-markdown';
