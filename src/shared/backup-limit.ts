/** The size limit for a backup file, which is enough for tens of thousands of long letters. */
export const maxBackupBytes = 96 * 2 ** 20;
