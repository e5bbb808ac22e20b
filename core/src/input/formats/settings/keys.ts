/**
 * The specification of every key of `.regionwise.yaml`. In a `path`, `[]` is any item of a list. `fallback` is the
 * default value.
 */
import { languages } from '../../../base/messages/catalogues';
import { tr } from '../../../base/messages/message';
import { type KeySpec, keyTree } from '../schema/key-spec';

const settingsKeys: readonly KeySpec[] = [
  {
    path: 'ignore',
    type: { kind: 'list' },
    description: tr('Findings to silence below this folder.'),
  },
  {
    path: 'ignore[]',
    type: { kind: 'map' },
    description: tr('One finding, or one family of findings, to silence.'),
  },
  {
    path: 'ignore[].code',
    type: { kind: 'text', pattern: /^[a-z0-9-]+\/(?:[a-z0-9-]+|\*)$/ },
    description: tr('The code of the finding; `labels/*` is its whole family.'),
    example: 'labels/value-slip',
  },
  {
    path: 'ignore[].path',
    // A relative path without `..` and without backslashes.
    type: { kind: 'text', pattern: /^(?!\/)(?!(?:.*\/)?\.\.(?:\/|$))[^\\]+$/ },
    description: tr(
      'The files in which to silence it, relative to this folder: `staging/`, `*.scale-out.yaml`, `prod/**/topology.yaml`.',
    ),
    fallback: '**',
    example: 'staging/',
  },
  {
    path: 'ignore[].until',
    type: { kind: 'text', pattern: /^\d{4}-\d\d-\d\d$/ },
    description: tr('The last day on which it is silenced; after it, the finding is back.'),
    example: '2027-06-30',
  },
  {
    path: 'ignore[].why',
    type: { kind: 'text' },
    description: tr('The reason, for the next reader.'),
    example: 'the second rack is delivered in June',
  },
  {
    path: 'failOn',
    type: { kind: 'word', words: ['error', 'warning', 'information', 'hint', 'never'] },
    description: tr('The lowest severity that makes the command end with exit code 1.'),
    fallback: 'error',
  },
  {
    path: 'clusterVersion',
    type: { kind: 'text', pattern: /^(?:v?\d+\.\d+\.\d+(?:-[\w.-]+)?|nightly)$/ },
    description: tr('The version of TiDB to assume if the files name none.'),
    example: 'v8.5.0',
  },
  {
    path: 'language',
    type: { kind: 'word', words: languages },
    description: tr('The language of the messages.'),
  },
];

export const settingsTree = keyTree(settingsKeys);
