import { tr } from '#core/base';
import { fileMessages } from '../files/input-file';

/** The messages about the arguments and the input of the command line. */
export const cliMessages = {
  repeatedFlag: tr('{flag} takes one value, but got several: {values}. Run the command once for each.'),
  unknownFlag: tr('unknown flag {flag}. `regionwise help {command}` lists the flags.'),
  unknownFlagNear: tr('unknown flag {flag}. Did you mean {near}?'),
  unknownCommand: tr(
    'unknown command "{command}". Start with `regionwise overview`. `regionwise --help` lists the commands.',
  ),
  unknownCommandNear: tr('unknown command "{command}". Did you mean {near}?'),
  missingValue: tr('{flag} needs a value: {values}'),
  surplusValue: tr('{flag} takes no value, got "{value}"'),
  withSuggestion: tr('{problem}. Did you mean {near}?'),
  wrongValue: tr('{flag} is one of {values}, not "{value}"'),
  wrongNumber: tr('{flag} is a whole number from 1, not "{value}"'),
  wrongVersion: tr('{flag} is a version like v8.5.0, not "{value}"'),
  noPaths: tr(
    'no file or folder given. For example: regionwise {command} topology.yaml (or `-` for standard input). `regionwise overview` lists the clusters of this folder.',
  ),
  noSuchPath: tr('{path}: no such file or folder'),
  noSuchPathNear: tr('{path}: no such file or folder. Did you mean {near}?'),
  unreadable: fileMessages.unreadable,
  notAFile: tr('{path}: neither a file nor a folder'),
  tooLarge: fileMessages.tooLarge,
  dumpTooLarge: tr(
    '{path}: {size} MiB is more than the {limit} MiB that a file of pd-ctl output may have. Only the output of `pd-ctl region` may be longer',
  ),
  emptyState: tr(
    '{path}: no *.json file in this folder; --state needs store.json (`pd-ctl store`), config.json (`pd-ctl config show all`), region.json (`pd-ctl region`)',
  ),
  stateNoFolder: tr('{path}: --state needs a folder with the output of pd-ctl (store.json, config.json, …)'),
  emptyFolder: tr('{path}: no *.yaml or *.yml file in this folder'),
  noRule: tr(
    'there is no page for "{code}". `regionwise explain` lists the codes that have one. `regionwise help plan` lists the keys of a plan file.',
  ),
  noRuleNear: tr('there is no page for "{code}". Did you mean {near}?'),
  tooManyOperands: tr('one {what} at a time, got {count}'),
  noCluster: tr('{path}: no topology of a TiDB cluster here'),
  cannotWrite: tr('{path}: cannot be written ({reason})'),
  alreadyExists: tr('{path} already exists and was not changed. Choose another name.'),
  written: tr('{path}: written'),
  wrongAnswer: tr('{flag}: {problem}'),
  newWithPath: tr('`new` reads no file. To write one: regionwise new --output {path}'),
  outputBroken: tr('standard output cannot be written ({reason})'),
  wrongOutput: tr('--output is FORMAT=FILE, like sarif=out.sarif, not "{value}"; formats: {formats}'),
  noBaseline: tr('{path}: no baseline. `regionwise check … --baseline {path} --write-baseline` makes one'),
  writeBaselineAlone: tr('--write-baseline writes the file that --baseline names: give both'),
  baselineWritten: tr('{path}: written; findings known from now on: {findings}, files: {files}'),
  baselineStale: tr('{baseline}: no longer found: {count} × {code} in {path}. --write-baseline removes it'),
  stdinFilenameAlone: tr('--stdin-filename says what standard input is: add `-`'),
  dryRunAlone: tr('--dry-run shows what --fix would change: give both'),
  fixWithStdinAndFiles: tr('with --fix, use standard input (`-`) alone: its fixed text is printed'),
  notReplaceable: tr(
    '{path}: not fixed, because it is not an ordinary file. Pipe it in: regionwise check --fix -',
  ),
  changedMeanwhile: tr('{path}: not fixed, as it changed while it was checked. Run it again.'),
  notUtf8: tr(
    '{path} cannot be changed or copied, because it has bytes that are not UTF-8, which would be lost. Convert it first, as with `iconv -f GBK -t UTF-8 FILE > NEW`.',
  ),
  crashed: tr(
    'something went wrong inside Regionwise: {reason}\nThe files were not touched. Please report this to the maintainers of Regionwise, with the file if you may share it.\n(REGIONWISE_DEBUG=1 prints where it happened.)',
  ),
};
