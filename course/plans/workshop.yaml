title: Peer-to-peer networking, with a gossip lab
minutes: 120
module-covers: false
course-slides:
  - slide: agenda
    minutes: 0.5
    notes: |
      - **SAY** The first hour is one story. We'll follow one computer from its first start until it receives a block safely. After a break, you'll build one part of it yourself, so keep your laptop handy.
  - slide: setup
    minutes: 4
    notes: |
      - **SAY** Open your laptop, and follow this slide. If you have no laptop, share one with a neighbor. The lab starts by asking for your two guesses, so enter them now.
      - **DO** With `--share`, point to the big address. It needs no installation, and the commands below it are only for people who want their own editor.
      - **ASK** Who doesn't have the lab open yet?
      - **DO** Help them, or pair them up. The next slide starts the countdown, and keeps the address up for latecomers.
  - slide: end
    minutes: 2
    notes: |
      - **SAY** You followed one block across a network, and then you wrote the code that moves it. If you didn't finish, the lab is yours to continue, and every other part of today's story has a lab too. Thank you.
      - **DO** If people joined by phone, have them open “Session summary” now. Keep the server running until they've downloaded the slides.
      - **ASK** What questions do you have?
agenda:
  - plan: lecture
  - questions: 3
    notes: |
      - **SAY** That's the whole story. After a break, you'll build one part of it.
      - **ASK** Before that, what questions do you have?
      - **DO** Repeat each question before you answer it. If people joined by phone, press A to show the top one. Save any that are left for the break.
  - break: 10
    notes: |
      - **SAY** Let's take ten minutes. We'll start again at the time on the screen. Please come back with your laptop open, and on the same Wi-Fi as mine.
      - **DO** Leave this slide up. The buttons in the presenter view add or remove five minutes.
  - module: 03-gossip
    title: Prepare for the lab
    only:
      - slide: ttl
        minutes: 2
        notes: |
          - **SAY** Welcome back. Your node has the block, and now you'll write the code that passes it on. You know two of the rules: forward only the first copy, and only to a few peers. The third is a hop limit, called the time to live, or **TTL**.
          - **NEXT** One rumor, hop by hop.
          - **SAY** Each peer subtracts one, and a peer that receives a TTL of 1 doesn't forward.
          - **NEXT** The whole network, with TTL 3.
          - **SAY** A TTL of 3 leaves the distant peers out.
          - **NEXT** TTL 10.
          - **SAY** With 10, the rumor reaches everyone.
      - slide: lab-intro
        title: Build the gossip that moved your block
        minutes: 2
        notes: |
          - **SAY** You'll edit one file, and the checks run it on every node of a simulated network. Start with the core tasks. To **deliver** a rumor is to hand it to your own application, exactly once.
          - **SAY** If you finish early, the stretch tasks add **repair**: peers announce what they have, and others reply with what they want.
          - **ASK** First, a prediction. Five hundred nodes each forward a rumor to one random node. What share never receives it? And if each forwards it to two?
          - **DO** Take two answers, and don't settle them. The lab does, and so does its last slide.
  - lab: 03-gossip
    minutes: 35
    notes: |
      - **SAY** You have 35 minutes. Make the first failing task pass, and then the next. If you're stuck, take a hint, or press “Ask for help”. In the terminal, that's the question mark.
      - **SAY** Afterward, we'll run your code on the big screen. To volunteer yours, press “Ask for help”, and then “Send to presenter”.
      - **DO** With `--share`, the lab board opens here. Go to whoever asked for help, and click “Show this bug” when several people are stuck on one rule.
      - **DO** With five minutes left, ask for volunteers again. In a terminal, they run `npx peerlab lab send`. When time is up, click “Slides”.
      - **DO** If you want grades, have everyone press “Submit for a grade” in Results, or run `npx peerlab lab submit`.
  - module: 03-gossip
    title: Run your code
    only:
      - slide: lab-demo
        subtitle: 'The answers: of 500 nodes, fanout 1 misses **over 90%**, and fanout 2 misses **about 20%**.'
        minutes: 3
        notes: |
          - **SAY** Time's up. First, your prediction. With a fanout of 1, the rumor follows a single path, and misses over 90%. With 2, it still misses about 20%. The lecture's run missed only 6 of 60, because each peer there picked from just eight neighbors, and never sent the rumor straight back. Now let's go back to the 60 peers from the lecture, with a fanout of 3.
          - **NEXT** The volunteer's code that passes the most tasks. With no code to run, Next skips this beat.
          - **SAY** Every peer here runs code that was written in this room. Push picks its targets at random, so even correct code can miss a peer or two.
          - **NEXT** The finished protocol.
          - **SAY** The finished protocol reaches all 60. It has repair, so if push does miss a peer, that peer asks for the rumor. That's why real networks use both.
