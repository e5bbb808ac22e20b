/** Holds the errors and warnings for command output that the user pastes into an import. */

import { tr } from '../../../base/messages/message';

export const messages = {
  truncatedDisplay: tr(
    'The output of `tiup cluster display` is not complete. Copy it again, from its head down to the line `Total nodes`.',
  ),
  rowCount: tr(
    'The output counts {count} rows, but {found} are here. Copy all of it again, or redirect the command to a file.',
  ),
  badRow: tr(
    'This row breaks off or does not fit its columns. Redirect the command to a file, so that no line is cut or wrapped.',
  ),
  truncatedTable: tr(
    'This table breaks off before its closing line. Copy all of it again, or redirect the query to a file.',
  ),
  truncatedResult: tr(
    'This result is not complete. Copy it again, from its first row down to the line `rows in set`.',
  ),
  truncatedJson: tr(
    'The JSON breaks off or is not valid here. Run the command again, and redirect it to a file.',
  ),
  badValue: tr('“{value}” is not a value of {column}. Run the command again, and redirect it to a file.'),
  unclearTime: tr(
    'The time “{value}” is ambiguous or in an unknown format, and only it shows whether this Offline store answers. Save LAST_HEARTBEAT_TS as YYYY-MM-DD hh:mm:ss.',
  ),
  severalClusters: tr(
    'These Pods belong to several clusters: {names}. List one with `kubectl get pods -o wide -n NAMESPACE -l app.kubernetes.io/instance=NAME`. If they share their PD, add the output of `pd-ctl member`.',
  ),
  severalGroups: tr(
    'These Pods may belong to several clusters, with the PD groups {names}. List one with `kubectl get pods -o wide --show-labels -l pingcap.com/cluster=NAME`.',
  ),
  noFinalLineBreak: tr(
    'The text ends in line {line} without a line break. Check that its last row is complete.',
  ),
  unknownOutput: tr('The output that begins in line {line} is in no known format, and is left out.'),
  filtered: tr(
    '`tiup cluster display` ran with a filter, so nodes may be missing. Run it without `-R` and `-N`.',
  ),
  labelsOnly: tr(
    '`tiup cluster display --labels` leaves out stores that are being removed, and tells neither which are down nor the number of replicas. `pd-ctl store` and `pd-ctl config show all` do.',
  ),
  noAddressColumn: tr('TIKV_STORE_STATUS lacks the column ADDRESS, so it is left out. Select all columns.'),
  noStateColumn: tr(
    'TIKV_STORE_STATUS lacks the column STORE_STATE_NAME, so stores that are down count as up. Select all columns.',
  ),
  noLabelColumn: tr(
    'TIKV_STORE_STATUS lacks the column LABEL, so only stores on port 3930 count as TiFlash. Select all columns.',
  ),
  noIdColumn: tr(
    'TIKV_STORE_STATUS lacks the column STORE_ID, so the used space and the Regions of its stores are left out. Select all columns.',
  ),
} as const;
