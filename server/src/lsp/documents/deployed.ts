/** This module finds and reads the deployed version of a document's cluster. */

import { message, type Result, type Template, tr, translate } from '#core/base';
import { type InputFile, resolvePath, toReadWith } from '#core/workspace';
import { decodeText } from '../../files/decode';
import type { ChangeParams, Deployed, DeployedAnswer } from '../../protocol/requests';
import { languageOf, type Session } from '../session';
import type { DeployedFiles } from '../work/change';
import type { OpenDocument } from './document';
import { folderLister } from './file-reader';
import { folderUri } from './folders';

const messages = {
  revision: tr('the last commit'),
  file: tr('what TiUP has deployed'),
  dumps: tr('the dumps of PD'),
  noGit: tr(
    'Git is used only for files on a disk, in a folder that you trust. Compare with a file or with dumps instead.',
  ),
  notInGit: tr('Git cannot show this file at {at}: {reason}. Compare with a file or with dumps instead.'),
  unreadable: tr('{path} is missing, unreadable or too large.'),
  noDumps: tr('{path} has no dumps. Save the output of `pd-ctl store` there as store.json.'),
};

/** Answers `regionwise/deployed` with those that exist of: the last choice, git's `HEAD`, `meta.yaml` and `state`. */
export async function deployedChoices(session: Session, { uri }: ChangeParams): Promise<DeployedAnswer> {
  const document = session.documents.get(uri);
  if (document === undefined) return { choices: [] };
  const usual: readonly Deployed[] = [
    { kind: 'revision', at: 'HEAD' },
    { kind: 'file', at: `${folderUri(uri)}meta.yaml` },
    { kind: 'dumps', at: `${folderUri(uri)}state` },
  ];
  const choices = [];
  for (const deployed of new Map([document.deployed, ...usual].map((one) => [one.at, one])).values()) {
    if (deployed.at === uri || !(await readDeployedFiles(session, document, deployed)).ok) continue;
    const detail = usual.includes(deployed)
      ? translate(messages[deployed.kind], languageOf(session, uri))
      : '';
    choices.push({ label: deployedName(session, deployed), detail, deployed });
  }
  return { choices };
}

/** Returns the display name of a deployed version, such as `HEAD` or `prod/meta.yaml`. */
export function deployedName({ documents }: Session, { kind, at }: Deployed): string {
  return kind === 'revision' ? at : documents.pathOf(at);
}

/** Reads the deployed version. It is read on every call, because a commit or a deployment does not notify the editor. */
export async function readDeployedFiles(
  session: Session,
  document: OpenDocument,
  { kind, at }: Deployed,
): Promise<Result<DeployedFiles>> {
  if (kind === 'revision') return inRevision(session, document, at);
  if (kind === 'dumps') return withDumps(session, document, at.replace(/\/?$/, '/'));
  const files = await session.documents.borrow(at, async ({ inputs }) => inputs);
  return files === undefined ? refuse(messages.unreadable, session, at) : { ok: true, result: { files } };
}

/** A cache of the texts last read from git for each document, by content hash. */
const committed = new WeakMap<OpenDocument, ReadonlyMap<string, string>>();

async function inRevision(
  { host, isTrusted }: Session,
  document: OpenDocument,
  at: string,
): Promise<Result<DeployedFiles>> {
  const { uri, path } = document;
  if (host.gitIn === undefined || !isTrusted || !uri.startsWith('file:'))
    return { ok: false, problem: message(messages.noGit) };
  const nameOf = (file: string) => file.slice(file.lastIndexOf('/') + 1);
  try {
    const git = host.gitIn(folderUri(uri));
    const entry = await git.entry(at, nameOf(path));
    const texts = new Map<string, string>();
    const folder: InputFile[] = [];
    for (const file of toReadWith(entry.path, entry.files)) {
      const text = committed.get(document)?.get(file.id) ?? decodeText(await git.bytes(file.id)).text;
      texts.set(file.id, text);
      folder.push({ path: resolvePath(path, nameOf(file.path)), text });
    }
    committed.set(document, texts);
    return { ok: true, result: { folder } };
  } catch (error) {
    return {
      ok: false,
      problem: message(messages.notInGit, {
        at,
        reason: error instanceof Error ? error.message : String(error),
      }),
    };
  }
}

/**
 * Returns the document's files with the dumps of `folder`. The large dump of Regions is skipped: a change plan does
 * not use it.
 */
async function withDumps(
  session: Session,
  { inputs }: OpenDocument,
  folder: string,
): Promise<Result<DeployedFiles>> {
  const listed = (await folderLister(session)?.(folder).catch(() => undefined)) ?? [];
  const names = listed.filter((name) => /^(?!regions?\.).*\.json$/i.test(name)).sort();
  if (names.length === 0) return refuse(messages.noDumps, session, folder);
  const files = inputs.filter(({ state }) => state !== true);
  for (const uri of names.map((name) => folder + encodeURIComponent(name))) {
    const text = await session.documents.textOf(uri);
    if (text === undefined) return refuse(messages.unreadable, session, uri);
    files.push({ path: session.documents.pathOf(uri), text, state: true, companion: true });
  }
  return { ok: true, result: { files, isFromDumps: true } };
}

function refuse(template: Template, { documents }: Session, uri: string): Result<never> {
  return { ok: false, problem: message(template, { path: documents.pathOf(uri) }) };
}
