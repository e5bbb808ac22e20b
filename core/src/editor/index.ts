/** Exports what an editor shows at a position in a file: completions, hovers, lenses and simulation outcomes. */

export { commentCompletions } from './completion/comments';
export { topologyCompletions } from './completion/complete';
export { narrowed } from './completion/narrow';
export { type Completion, withoutTabStops } from './completion/offer';
export { scenarioCompletions } from './completion/scenarios';
export {
  hasOnlyComments,
  isEmptyTopologyFile,
  starterTopologyCompletions,
} from './completion/whole-topologies';
export { configParagraphs } from './context/config-text';
export { contextAt, looksLikeNewTopology } from './context/context-at';
export {
  clustersDescribedIn,
  judgedClusters,
  layerKeyIn,
  overlaysUsing,
  placeIn,
} from './context/in-file';
export { fieldsNamed, type OtherKey, otherKeyParagraphs, variableNamed } from './context/other-keys';
export { shareHints } from './hints/shares';
export { hoverContextAt } from './hover/context';
export { type FindingCost, findingCostOf, mayHaveCost } from './hover/finding-cost';
export { fitted, fourLinesPx, growing, heightPxOf, hoverHeightPx, type Passage, passage } from './hover/fit';
export { topologyHover } from './hover/hover';
export { type Hover, planOrScenarioHover } from './hover/own-files';
export { figurePassages, memoryHover } from './hover/sizing';
export { storeRestrictions } from './hover/store-restrictions';
export { derivationOf, type SurvivalDerivation } from './hover/survival-derivation';
export { variableParagraphs } from './hover/variable';
export { answerEffect } from './lenses/answer-effect';
export { heldDataTitle } from './lenses/holds';
export { type SizeRow, sizeLenses } from './lenses/size';
export { scarceTopicOf } from './lenses/topic';
export { whyNoTopology } from './look-alike';
export { findingLossOf, mayCostQuorum } from './outcomes/finding-loss';
export { outcomeLines } from './outcomes/outcome-lines';
export { scenarioAnnotations } from './outcomes/scenario-marks';
export { sectionOutcomes } from './outcomes/section-outcomes';
export { type WaveLine, waveLines } from './outcomes/wave-lines';
export { planHover } from './plan/formulas';
export { cutLinkHover, linkHover } from './plan/links';
export { planOffers } from './plan/offers';
export { planValueHover } from './plan/values';
export { policySummary } from './policy-summary';
export { placesAround } from './selection';
export { clusterTree, type TreeOptions } from './tree/cluster-tree';
