/** *What if* on the one cluster of some files. */
import { strict as assert } from 'node:assert';
import type { Language } from '#core/base/messages/message';
import { WhatIf } from '#core/commands/what-if/what-if';
import type { InputFile } from '#core/workspace/files';
import { openWorkspace } from '#core/workspace/workspace';

export const today = '2027-01-15';

export function whatIfOn(files: readonly InputFile[], language: Language = 'en'): WhatIf {
  const workspace = openWorkspace(files);
  const [cluster] = workspace.clusters;
  assert.ok(cluster !== undefined, 'the files hold no cluster');
  return new WhatIf(workspace, cluster, { language, today });
}
