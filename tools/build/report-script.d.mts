export function buildReportScript(): Promise<string>;
