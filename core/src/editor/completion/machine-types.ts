/** Describes instance types in completions and hovers. */

import type { CloudName, MachineType } from '../../base/facts/clouds/machine-type';
import { allMachineTypes, cloudMachines, machineType } from '../../base/facts/clouds/machine-types';
import { formatIn, type Language, message, tr, verbatim } from '../../base/messages/message';
import { listOf } from '../../base/messages/punctuation';
import { naturalByteFamily, printBytes } from '../../base/units/print';
import { volumeLimitTexts } from '../../input/formats/plan/machine-types';
import { type CompletionOffer, valueOffer } from './offer';

const cloudNames = {
  aws: verbatim('AWS'),
  gcp: verbatim('GCP'),
  azure: verbatim('Azure'),
  alibaba: tr('Alibaba Cloud'),
} satisfies Record<CloudName, unknown>;

const messages = {
  summary: tr('{cloud}: {hardware}'),
  cores: tr('{cores} cores'),
  armCores: tr('{cores} ARM cores'),
  local: tr('{size} of local disks'),
  limit: tr('It allows its volumes {speed} in all.'),
  noLimit: tr('Its limit on the speed of volumes is not known.'),
  source: tr('Source: {source}, {date}'),
};

export function machineTypeOffers(language: Language): CompletionOffer[] {
  return allMachineTypes().map((type) => valueOffer(type.name, summaryOf(type, language)));
}

/** Returns the paragraphs on what a type has. An unknown name has none. */
export function machineTypeHover(name: string, language: Language): string[] {
  const [type, format] = [machineType(name), formatIn(language)];
  if (type === undefined) return [];
  const limits = volumeLimitTexts(type);
  const { source, date } = cloudMachines[type.cloud]();
  return [
    summaryOf(type, language),
    limits.length === 0 ? format(messages.noLimit) : format(messages.limit, { speed: listOf(limits) }),
    format(messages.source, { source, date }),
  ];
}

function summaryOf(
  { cloud, cores, memoryBytes, localDiskBytes, isArm }: MachineType,
  language: Language,
): string {
  const size = localDiskBytes && printBytes(localDiskBytes, naturalByteFamily(localDiskBytes));
  const hardware = listOf([
    message(isArm ? messages.armCores : messages.cores, { cores }),
    printBytes(memoryBytes, 'binary'),
    ...(size ? [message(messages.local, { size })] : []),
  ]);
  return formatIn(language)(messages.summary, { cloud: message(cloudNames[cloud]), hardware });
}
