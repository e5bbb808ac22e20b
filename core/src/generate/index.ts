/**
 * Exports the code that writes a cluster's files. `design/` writes them from a workload, `new/` from a few answers,
 * and `import/` from a running cluster. `plan/` asks the user for the keys that a plan lacks, and `what-if/` writes
 * other values into the files. `reshape/` has the edits that change a cluster's shape, and `edit-forms/` the
 * forms that ask for their values.
 */

export { answerPlan } from './design/answer-fields';
export { costMessage } from './design/attempt';
export { startFromDesign } from './design/counted-start';
export { costingObjectives, type Designed, designing } from './design/design';
export { askWorkload } from './design/wizard';
export type { EditFormKind } from './edit-forms/all';
export type { EditField, EditForm } from './edit-forms/edit-form';
export { type EarlierImport, importedPaths } from './import/earlier';
export { dumpPath } from './import/from-dumps';
export { type Imported, importFiles } from './import/import';
export { sampledPlan } from './import/sampled-plan';
export { withoutPasswords } from './import/secrets';
export { beginCluster, type NewFiles, type StarterOptions } from './new/begin';
export { failureDraft } from './new/failure-draft';
export { type LayoutName, namedLayouts } from './new/named-layouts';
export { type ScenarioDraft, scenarioDrafts } from './new/scenario-drafts';
export { type Platform, platforms, survivals } from './new/wishes';
export {
  bulkLoad,
  bulkLoadLines,
  growthLines,
  missingKeyForWrites,
  tableNames,
  writeTitles,
} from './new/write-drafts';
export { type AskOptions, askPlan, missingSizingKeys, type SizingKey } from './plan/ask';
export { confirmedZones, type RankedChips, rankChips } from './plan/chips';
export { planDraft } from './plan/draft';
export { eventIndexOf, eventKey } from './plan/event-form';
export type { AnswerField } from './plan/field';
export type { PlanFlags } from './plan/flags';
export { answerForm } from './plan/form';
export { editTitle, parseEdit } from './reshape/cluster-edit';
export {
  type EditChoice,
  machinesToPlace,
  nextChoices,
  type ReshapeChoices,
  reshapeChoices,
} from './reshape/menu/choices';
export { editsAt, type LineChoice, placeQuestion } from './reshape/menu/line-choices';
export {
  nodeKeys,
  type Wanted,
  type WhatIfKey,
  whatIfKeys,
  workloadKeys,
} from './what-if/control-definition';
export { controlFor } from './what-if/control-for';
export type { WhatIfControl, WhatIfStep } from './what-if/controls';
