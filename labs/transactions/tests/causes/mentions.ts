/** Whether a value of the student's own design has this name in it, as a whole word. For explanations only: no verdict may depend on it. */
export function mentions(value: unknown, name: string): boolean {
  return (JSON.stringify(value) ?? '').split(/[^A-Za-z0-9]+/).includes(name);
}
