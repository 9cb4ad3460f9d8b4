// @ts-check

/**
 * The names of staff, by the key that the audit log records. Only owners may list them.
 * @param {import('./office-desk.js').OfficeDesk} desk
 * @param {{key?: string}[]} records
 * @returns {Promise<Map<string, string>>}
 */
export async function staffNames(desk, records) {
  const needed = desk.session?.role === 'owner' && records.some(({ key }) => key?.startsWith('staff:'));
  /** @type {{items: {id: string, name: string}[]} | null} */
  const staff = needed ? await desk.get('/v1/staff').catch(() => null) : null;
  return new Map(staff?.items.map(({ id, name }) => [`staff:${id}`, name]));
}
