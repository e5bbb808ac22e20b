/**
 * Finds and reads the deployed version of a document's cluster. It comes from a git revision, a file such as TiUP's
 * `meta.yaml`, or a folder of PD's dumps.
 */

import { message, type Result, type Template, tr, translate } from '#core/base';
import { type InputFile, isPlanName, relativePath, resolvePath, toReadWith } from '#core/workspace';
import { decode } from '../../files/decode';
import { layeredFilesIn } from '../../git-layers';
import type { ChangeParams, Deployed, DeployedAnswer } from '../../protocol/requests';
import { languageOf, type Session } from '../session';
import type { DeployedFiles } from '../work/change';
import type { OpenDocument } from './document';
import { folderLister } from './file-reader';
import { folderUri } from './folders';

const messages = {
  revision: tr('the last commit'),
  file: tr('what TiUP has deployed'),
  dumps: tr('the saved pd-ctl output'),
  noGit: tr(
    'Git is used only for files on a disk, in a folder that you trust. Compare with a file or with saved pd-ctl output instead.',
  ),
  notInGit: tr(
    'Git cannot show this file at {at}: {reason}. Compare with a file or with saved pd-ctl output instead.',
  ),
  unreadable: tr('{path} is missing, unreadable or too large.'),
  noDumps: tr('{path} has no pd-ctl output. Save the output of `pd-ctl store` there as store.json.'),
};

/**
 * Answers `regionwise/deployed` with the versions that can be read. The candidates are the user's last choice, git's
 * `HEAD`, and the file `meta.yaml` and the folder `state` beside the document.
 */
export async function deployedChoices(session: Session, { uri }: ChangeParams): Promise<DeployedAnswer> {
  const document = session.documents.get(uri);
  if (document === undefined) return { choices: [] };
  const defaultCandidates: readonly Deployed[] = [
    { kind: 'revision', at: 'HEAD' },
    { kind: 'file', at: `${folderUri(uri)}meta.yaml` },
    { kind: 'dumps', at: `${folderUri(uri)}state` },
  ];
  const choices = [];
  const distinctCandidates = new Map(
    [document.deployed, ...defaultCandidates].map((candidate) => [candidate.at, candidate]),
  ).values();
  for (const deployed of distinctCandidates) {
    if (deployed.at === uri || !(await readDeployedFiles(session, document, deployed)).ok) continue;
    const detail = defaultCandidates.includes(deployed)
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
  if (kind === 'revision') return readFromGit(session, document, at);
  if (kind === 'dumps') return withDumps(session, document, at.replace(/\/?$/, '/'));
  const files = await session.documents.withDocument(at, async ({ inputFiles }) => inputFiles);
  return files === undefined
    ? problemWith(messages.unreadable, session, at)
    : { ok: true, result: { files } };
}

/**
 * Returns the version whose machines have been bought, or undefined if none is known. That is the deployed version. If
 * it cannot be read, or lacks the plan, the files before *Apply* take its place.
 */
export async function readBoughtVersion(
  session: Session,
  document: OpenDocument,
): Promise<DeployedFiles | undefined> {
  const read = await readDeployedFiles(session, document, document.deployed);
  const { beforeApply } = document;
  if (!read.ok) return beforeApply && { files: beforeApply };
  if ('files' in read.result) return read.result;
  const { folder } = read.result;
  const plans = beforeApply?.filter(
    ({ path }) => isPlanName(path) && folder.every((file) => file.path !== path),
  );
  return { folder: [...folder, ...(plans ?? [])] };
}

/** A cache of the texts last read from git for each document, by content hash. */
const gitTextCache = new WeakMap<OpenDocument, ReadonlyMap<string, string>>();

/** Reads the document and the related files of its folder as they are in a git revision. */
async function readFromGit(
  { host, isTrusted, client }: Session,
  document: OpenDocument,
  revision: string,
): Promise<Result<DeployedFiles>> {
  const { uri, path } = document;
  if (host.gitIn === undefined || !isTrusted || !uri.startsWith('file:'))
    return { ok: false, problem: message(messages.noGit) };
  const baseName = (file: string) => file.slice(file.lastIndexOf('/') + 1);
  try {
    const git = host.gitIn(folderUri(uri), client.gitPaths);
    // A listing of all subfolders would be slow in a large repository, so only those of today's files are read.
    const below = document.inputFiles
      .flatMap((file) => (file.state ? [] : relativePath(path, file.path)))
      .filter((name) => /^[^./].*\/.*\.(?:sql|json)$/i.test(name));
    const entry = await git.entry(revision, baseName(path), below);
    const texts = new Map<string, string>();
    const textOf = async ({ id }: { readonly id: string }) => {
      const text = gitTextCache.get(document)?.get(id) ?? decode(await git.readBlob(id));
      texts.set(id, text);
      return text;
    };
    const read: InputFile[] = [];
    for (const file of toReadWith(entry.path, entry.files))
      read.push({ path: file.path, text: await textOf(file) });
    const folderFiles = [...read, ...(await layeredFilesIn(git, revision, read, textOf))].map((file) => ({
      ...file,
      path: resolvePath(path, relativePath(entry.path, file.path)),
    }));
    gitTextCache.set(document, texts);
    return { ok: true, result: { folder: folderFiles } };
  } catch (error) {
    return {
      ok: false,
      problem: message(messages.notInGit, {
        at: revision,
        reason: error instanceof Error ? error.message : String(error),
      }),
    };
  }
}

/**
 * Returns the document's files with their dumps replaced by those in `folder`. The large dump of Regions is skipped,
 * because planning a change does not need it.
 */
async function withDumps(
  session: Session,
  { inputFiles }: OpenDocument,
  folder: string,
): Promise<Result<DeployedFiles>> {
  const listed = (await folderLister(session)?.(folder).catch(() => undefined)) ?? [];
  const names = listed.filter((name) => /^(?!regions?\.).*\.json$/i.test(name)).sort();
  if (names.length === 0) return problemWith(messages.noDumps, session, folder);
  const files = inputFiles.filter(({ state: isDump }) => isDump !== true);
  for (const uri of names.map((name) => folder + encodeURIComponent(name))) {
    const text = await session.documents.textOf(uri);
    if (text === undefined) return problemWith(messages.unreadable, session, uri);
    // `state` marks the file as a dump. `companion` means that it is read only for the document, and gets no
    // findings.
    files.push({ path: session.documents.pathOf(uri), text, state: true, companion: true });
  }
  return { ok: true, result: { files, isFromDumps: true } };
}

function problemWith(template: Template, { documents }: Session, uri: string): Result<never> {
  return { ok: false, problem: message(template, { path: documents.pathOf(uri) }) };
}
