import { eventPath } from './office-desk.js';

const MOST_A_REQUEST = 100;

/** What the box office does to objects of an event, however many: in requests of a bounded size. */
export class OfficeTools {
  /** @param progress hears how many are done of how many, while there is more than one request */
  constructor(desk, event, progress) {
    this.desk = desk;
    this.event = event;
    this.progress = progress;
  }

  /**
   * Changes properties of objects: `change` is merged into each update. Returns what it does not do where somebody
   * has them, each sentence with the labels that it is about.
   */
  async update(labels, change) {
    const noted = [];
    await this.inParts(labels, async (part) => {
      const updates = part.map((label) => ({ label, ...change }));
      const { objects = [] } = await this.desk.patch(eventPath(this.event, 'objects'), { updates });
      noted.push(...objects.filter(({ note }) => note));
    });
    return [...Map.groupBy(noted, ({ note }) => note)].map(([note, objects]) => ({ note, labels: objects.map(({ label }) => label) }));
  }

  async release(labels) {
    let released = 0;
    await this.inParts(labels, async (objects) => {
      released += (await this.desk.post(eventPath(this.event, 'releases'), { objects })).released;
    });
    return released;
  }

  async inParts(labels, act) {
    for (let done = 0; done < labels.length; done += MOST_A_REQUEST) {
      if (labels.length > MOST_A_REQUEST) {
        this.progress(done, labels.length);
      }
      await act(labels.slice(done, done + MOST_A_REQUEST));
    }
  }
}
