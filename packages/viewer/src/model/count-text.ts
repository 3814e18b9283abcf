/**
 * A count with commas between its thousands: `100,000`. `toLocaleString` gives the same text, but its first
 * call loads locale data, which delays the page's first frame.
 */
export function countText(count: number): string {
  return String(count).replaceAll(/\B(?=(?:\d{3})+$)/g, ',');
}
