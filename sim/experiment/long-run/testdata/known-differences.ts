export const KNOWN_DIFFERENCES: Record<string, Record<string, number | { difference: number }>> = {};
export const NOTES: Record<string, string> = {};
