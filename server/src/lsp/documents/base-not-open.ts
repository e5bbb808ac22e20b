import { type Finding, message } from '#core/base';
import type { Analysis } from '#core/check';
import { scriptCodes } from '#core/input';
import { isLocalYaml, resolvePath } from '#core/workspace';
import { messages } from '../messages';

/**
 * Where nobody reads files for the server, it sees open documents alone. That the base of a scale-out file, or the topology
 * of a scenario, is none of them does not say that it is missing: then the reader is asked to open it, and not told of a mistake.
 */
export function baseNotOpen(
  finding: Finding,
  path: string,
  analysis: Analysis,
  absent: ReadonlySet<string>,
): Finding {
  const { args } = finding.message;
  const isOfScenario = finding.code === scriptCodes.noFile.code && isLocalYaml(String(args.file));
  if (!isOfScenario && finding.code !== 'regionwise/base-not-found') return finding;
  const base = resolvePath(path, String(isOfScenario ? args.file : args.base));
  if (absent.has(base) || analysis.files.some((file) => file.path === base)) return finding;
  return {
    ...finding,
    severity: 'information',
    message: message(isOfScenario ? messages.topologyNotOpen : messages.baseNotOpen, args),
  };
}
