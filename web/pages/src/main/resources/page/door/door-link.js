// @ts-check

const TRY_MILLIS = 10_000;

/** A refusal of the node, by its code; `status` is 0 when nobody answered. */
export class DoorRefusal extends Error {
  /**
   * @param {number} status
   * @param {string} code
   * @param {string} detail
   */
  constructor(status, code, detail) {
    super(detail);
    this.status = status;
    this.code = code;
  }

  /** Whether the scanner code has expired, was revoked, or has a signing key that is ended or lost. */
  get endsPass() {
    return this.code === 'DOOR_PASS_OVER' || this.code === 'DOOR_PASS_INVALID';
  }
}

/**
 * Asks the node something on behalf of a door.
 * @param {string} path below /v1/door
 * @param {{pass: string} & Record<string, unknown>} question
 * @returns {Promise<any>}
 */
export async function askNode(path, question) {
  let response;
  let answer;
  try {
    response = await fetch(`/v1/door${path}`, {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify(question),
      signal: AbortSignal.timeout(TRY_MILLIS),
    });
    answer = await response.json();
  } catch {
    throw new DoorRefusal(0, '', '');
  }
  if (!response.ok) {
    throw new DoorRefusal(response.status, answer?.code ?? '', answer?.detail ?? '');
  }
  return answer;
}
