/**
 * Exports the code that reads a file or a pasted text into a cluster, a plan or a scenario, and the help for
 * configuration keys.
 */

export { savedPath, writtenPath } from '../base/text/rendered-path';
export type { Cluster, DocumentKind, FileSection, Instance, Replication } from './cluster/cluster';
export { clusterId } from './cluster/cluster-id';
export { filesOf, isDescribedIn, isIn } from './cluster/described-in';
export { isMachineLevel, rankOf } from './cluster/level-names';
export type { Sourced, ValueOrigin } from './cluster/source';
export { isStandIn, standInsOf } from './cluster/stand-ins';
export { type NamedSetting, settingsNamed, similarSetting } from './config/find-key';
export { configHelp } from './config/help';
export { mayHaveDeliveries } from './formats/gitops';
export { findPath } from './formats/keys';
export { withUnnamedZones } from './formats/operator/domains';
export { withMonitorPods } from './formats/operator/monitors';
export { namesBudget } from './formats/operator/pod/budgets';
export {
  balancers,
  type DumpKind,
  dumpCommands,
  dumpKindByContent,
  jsonStart,
  kindByName,
} from './formats/pd/kind';
export { isBrokenPlan, withPlanKey } from './formats/plan/edit';
export {
  describePlanKey,
  type KeyEntry,
  type KeyHelp,
  listPlanKeys,
  similarPlanKeys,
} from './formats/plan/key-help';
export { planKeyAt } from './formats/plan/key-paths';
export { builtInCatalogues, environments } from './formats/plan/keys/catalogue';
export { priceListProblem } from './formats/plan/keys/price-lists';
export { dataKindNames, dataMeasures, sizeKeys, sizeKinds } from './formats/plan/other-sizes';
export { horizonOf, wholeMonths } from './formats/plan/period';
export type { Plan } from './formats/plan/plan';
export { currencyOf, type JudgedObjective, judgedObjectives } from './formats/plan/plan';
export { scenarioTopologyCodes } from './formats/scenario/codes';
export { scenarioTree } from './formats/scenario/keys';
export type { Scenario } from './formats/scenario/scenario';
export { intendedWord } from './formats/schema/intended-word';
export { shownWords } from './formats/schema/key-spec';
export { isSettings } from './formats/settings/read';
export { isNamedAfterServer, isTemplateName, mayBeOurs } from './formats/sniff';
export { looksLikeHistory } from './import/history/csv/layout';
export {
  type DateOrder,
  dateOrders,
  earlierListsFolder,
  historyPath,
  maxHistoryBytes,
} from './import/history/history';
export { adviceForOtherForm, adviceForUnreadableFile } from './import/instead';
export type { ImportedDump, Inventory, InventoryResult } from './import/inventory';
export { isKubectlOutput } from './import/kubectl/detect';
export { asPartial, type MeasureOptions, measureCluster } from './import/prometheus/measure';
export { fitsQuery, queryPath, readReply } from './import/prometheus/query';
export { hasKnownOutput, looksPasted, readPasted } from './import/read';
export {
  delimitedFile,
  excerptLimits,
  InsertSplitter,
  isDelimitedRows,
  type SplitFile,
} from './import/rows/excerpts';
export type { ConfigComponent } from './schemas/config/catalogue';
export { type KeyOwner, ratedEffect } from './schemas/effects/table';
