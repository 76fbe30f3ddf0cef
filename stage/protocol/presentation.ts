/** The parts of the slides' page that depend on what's being presented, rather than on the build. */
export interface PresentationPage {
  /** Changes whenever the order of the slides or the plan does, so that open windows know when to reload. */
  readonly version: string
  /** Returns HTML for the page's head. The notes of a plan's own slides are only for the presenter. */
  readonly head: (withNotes: boolean) => string
  /** A plan's images and attachments, by their name under {@link planFilesPath}. */
  readonly files: ReadonlyMap<string, PlanFile>
}

export interface PlanFile {
  /** The media type. */
  readonly type: string
  readonly bytes: Uint8Array
}

export const planFilesPath = 'plan-files/'

/** The name of both the meta tag and the session entry that hold {@link PresentationPage.version}. */
export const slidesVersionName = 'peerlab:slides-version'

/** The meta tag that lists the plans that this window can open instead of the whole course, separated by spaces. */
export const offeredPlansTag = 'peerlab:offered-plans'

/** The presenter posts the id of an offered plan here to present it, or an empty body for the whole course. */
export const presentationPath = '/presentation'

/** A request with this header wants only the page's tags, to identify the server, so it mustn't wait for a build. */
export const probeHeader = 'peerlab-probe'

/** A meta tag that marks a page that an unshared server sent through a proxy, so that it can say why it can't present. */
export const proxiedTag = 'peerlab:proxied'

/** A meta tag that marks a page that was sent without the presenter's cookie, and so lacks a plan's notes. */
export const audienceTag = 'peerlab:audience'

/** Where a server has the stills for a book that was built without them, relative to the site's root. */
export const localStillsPath = 'read/stills/local/'
