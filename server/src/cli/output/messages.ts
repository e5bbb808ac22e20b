import { formatIn, type Language, type Severity, type Template, tr } from '#core/base';

export const reportTitle = tr('Regionwise report');

export const reportWrittenMessage = tr('The report is in {path}: {url}');

/** The messages in the printed answers. */
export const outputMessages = {
  also: tr('also'),
  moreRelated: tr('further locations: {count}'),
  emptyFile: tr('{path} is empty, or has comments only, so there is nothing to check.'),
  sameInLines: tr('the same in lines {lines}'),
  fix: tr('fix'),
  fixed: tr('fixed'),
  nothingFixed: tr('Nothing to fix safely.'),
  fixesLeft: tr(
    'The fixes below need your decision, so --fix leaves them. Make them by hand, or with the quick fixes of the editor.',
  ),
  silenced: tr('{count} silenced'),
  clean: tr('No findings'),
  incomplete: tr('Not all files could be read. The others have no findings.'),
  nothingChecked: tr('Nothing was checked.'),
  noCluster: tr('Nothing was checked: no file is a TiUP topology or a manifest of TiDB Operator.'),
  fragment: tr('{path} is only a part of a cluster, so replicas, isolation and capacity were not checked.'),
  notUnderstood: tr('{path} was not understood.'),
  moreNotUnderstood: tr('Other files that were not understood: {count}.'),
  supportedFormats: tr(
    'Regionwise reads TiUP topologies, TiDB Operator manifests, plan files, scenarios, placement rules,\nand pd.toml, tikv.toml, tidb.toml and tiflash.toml. Without a topology, it also reads schemas\nand the output of tiup cluster display, pd-ctl, kubectl get and information_schema.',
  ),
  files: tr('in {files}'),
  allNotes: tr('--all shows the notes and hints.'),
  explain: tr('`regionwise explain CODE` says why, with its sources.'),
  warning: tr('warning: '),
};

type PluralForms = readonly [one: Template, many: Template];

const severityForms: Readonly<Record<Severity, PluralForms>> = {
  error: [tr('{count} error'), tr('{count} errors')],
  warning: [tr('{count} warning'), tr('{count} warnings')],
  information: [tr('{count} note'), tr('{count} notes')],
  hint: [tr('{count} hint'), tr('{count} hints')],
};

const fileForms: PluralForms = [tr('{count} file'), tr('{count} files')];

function formatCount(count: number, [one, many]: PluralForms, language: Language): string {
  return formatIn(language)(count === 1 ? one : many, { count });
}

export function formatSeverityCount(count: number, severity: Severity, language: Language): string {
  return formatCount(count, severityForms[severity], language);
}

export function formatFileCount(count: number, language: Language): string {
  return formatCount(count, fileForms, language);
}
