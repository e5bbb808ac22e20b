/** This module decides which files an output, such as that of `--html`, may replace. It refuses all others. */

import { stat } from 'node:fs/promises';
import { type Message, message, type Template, tr } from '#core/base';
import { looksLikeBaseline } from '#core/present';
import { documentedRules } from '#core/rules';
import { decode } from '../../files/decode';
import type { Call, Flag } from '../command';
import type { Terminal } from '../terminal';
import { readFirstBytes } from './candidates';
import { absolutePath } from './location';
import { isJobSummary, openDescriptorOf } from './put';

/** What a flag writes, and so may replace. */
interface OutputKind {
  /** Returns whether a text is an earlier output. */
  readonly isOurs: (text: string) => boolean;
  readonly refusal: Template;
}

/** The most bytes that are read of a file. The mark of a baseline comes last if a tool has sorted the keys. */
const maxSearchedBytes = 64 * 1024 ** 2;

/** The number of characters in which a page or a report shows that it is ours. */
const headLength = 8192;

/** Matches the head of our pages. Released versions put no name there, but have this policy in this place. */
const pageStart =
  /^<!doctype html>\s*<html lang="[\w-]+">\s*<head>\s*<meta charset="utf-8">\s*<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'nonce-([\w-]+)'; script-src 'nonce-\1'; base-uri 'none'; form-action 'none'">/;

/**
 * How the reports of `check` begin, in each language. Keep the words of released versions. Other tools print findings
 * in the same way, so a captured `code` must be that of one of our rules.
 */
const reportStarts = [
  /^\{\s*"schema": "regionwise\/check\//,
  /^\{\s*"\$schema": "[^"]*sarif[^[]*\[\s*\{\s*"tool": \{\s*"driver": \{\s*"name": "Regionwise"/,
  /^\*\*Regionwise\*\*: (?:.+ · \d+ (?:files?|个文件)\r?\n|Nothing was checked|未检查任何内容)/,
  /^::(?:error|warning|notice) file=[^:]+,title=(?<code>[^:]+)::/,
  // Text begins with a finding or a fix, with the count of the findings, or with a sentence that there are none.
  /^.+?:\d+:\d+ {2}\S+ {2}(?<code>\S+) {2}/,
  /^(?:No findings|(?:\d+ (?:error|warning|note|hint)s?,? ?)+) in \d+ files?(?:, \d+ silenced)?\r?\n/,
  /^(?:没有发现问题|\d.+)，共检查 \d+ 个文件/,
  /^(?:Nothing was checked|Not all files could be read|Nothing to fix safely|The fixes below need your decision)[.:,]/,
  /^(?:未检查任何内容|部分文件无法读取|没有可安全修复的问题|下列修复需要你自行决定)[。：，]/,
];

function isReport(text: string): boolean {
  return reportStarts.some((start) => {
    const match = start.exec(text.slice(0, headLength));
    const code = match?.groups?.code;
    return code === undefined ? match !== null : documentedRules.some((rule) => rule.code === code);
  });
}

const page: OutputKind = {
  isOurs: (text) => pageStart.test(text),
  refusal: tr('{path} is not a page of Regionwise, so nothing was written. Give --{flag} another file.'),
};

const report: OutputKind = {
  isOurs: (text) => isReport(text) || page.isOurs(text),
  refusal: tr('{path} is not a report of Regionwise, so nothing was written. Give --{flag} another file.'),
};

const baseline: OutputKind = {
  isOurs: looksLikeBaseline,
  refusal: tr(
    '{path} is not a baseline, so nothing was written. Give --{flag} a new file, or delete this one first.',
  ),
};

/** Returns why a command must not run, if one of its flags would replace a file that is no earlier output. */
export async function harmOfOutputs(
  definitions: readonly Flag[],
  { flags, terminal }: Call,
): Promise<Message | undefined> {
  for (const { name, replaces } of definitions)
    for (const path of replaces?.(flags) ?? []) {
      const harm = await harmOfOutput(name, path, terminal);
      if (harm !== undefined) return harm;
    }
  return undefined;
}

/** Returns why the flag of this name must not write to a path, or undefined if nothing would be lost. */
export async function harmOfOutput(
  flag: string,
  path: string,
  terminal: Pick<Terminal, 'cwd' | 'env'>,
): Promise<Message | undefined> {
  const absolute = absolutePath(terminal.cwd, path);
  const stats = await stat(absolute).catch(() => undefined);
  if (!stats?.isFile() || stats.size === 0) return undefined;
  const kind = flag === 'html' ? page : flag === 'baseline' ? baseline : report;
  // These files are added to, and not replaced.
  if (openDescriptorOf(absolute) !== undefined || (kind === report && isJobSummary(path, terminal)))
    return undefined;
  const text = await readFirstBytes(absolute, Math.min(stats.size, maxSearchedBytes)).then(
    decode,
    () => undefined,
  );
  const isReplaceable = text !== undefined && (text.trim() === '' || kind.isOurs(text));
  return isReplaceable ? undefined : message(kind.refusal, { path, flag });
}
