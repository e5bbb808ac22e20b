/** Reads Prometheus's retention time and size as TiUP does. */

const daysByDefault = '30d';

/** Returns the field that TiUP reads the time from. The deprecated field is used only if the new field is empty. */
export function retentionTimeField(textOf: (field: string) => string | undefined): string {
  return textOf('storage_retention_time') ? 'storage_retention_time' : 'storage_retention';
}

/** Returns the effective retention time. TiUP accepts only whole days from 1, and silently uses 30 days otherwise. */
export function retentionTime(text: string): string {
  const trimmed = text.trim();
  return /^[1-9]\d*d$/.test(trimmed) ? trimmed : daysByDefault;
}

/** Returns the effective retention size in upper case, or '' (no limit) unless it is an integer with a Prometheus unit. */
export function retentionSize(text: string): string {
  const size = text.trim().toUpperCase();
  return /^[1-9]\d*(?:B|KB|MB|GB|TB|PB|EB)$/.test(size) ? size : '';
}
