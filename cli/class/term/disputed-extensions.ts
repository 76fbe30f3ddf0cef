/** The latest extension counts, so one that has been revoked lives on in an older worksheet. */
import { ask, type Message, type Topic } from '../messages/message.ts'
import { timeOf } from '../submissions/upload.ts'
import type { GradedAssignment } from './lab-grades.ts'

const topic: Topic = {
  kind: 'disputed extension',
  text: "The assignment's rosters disagree about an extension, and a late penalty depends on it.",
  fix: "Correct the student's row in the file that's out of date, and grade again.",
  keep: 'To keep the extension',
}

export function askAboutExtensions({ assignment, grades }: GradedAssignment): Message[] {
  const { name: subject, settings, disputedExtensions = [] } = assignment
  return (settings.late === null ? [] : disputedExtensions).flatMap(
    ({ student: id, grantedIn, missingFrom, deadline }) => {
      const { student, parts = [] } = grades.all.find((each) => each.student.id === id) ?? {}
      const late = grades
        .work!.get(id)
        ?.filter(({ upload }, i) => upload && parts[i]!.score && (timeOf(upload).at ?? 0) > deadline)
      const details = [`the extension in ${grantedIn} counts, but ${missingFrom} doesn't have it`]
      return late?.length
        ? ask(topic, { subject, student, grades: late.map(({ lab }) => lab), facts: deadline, details })
        : []
    },
  )
}
