/** A whole number with commas between its thousands. `toLocaleString` would first load locale data, which takes longer than many commands. */
export function withCommas(value: number): string {
  return String(value).replace(/\B(?=(\d{3})+$)/g, ',');
}
