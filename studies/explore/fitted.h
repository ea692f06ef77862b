/* The fitted numbers of the search.
 *
 * No theory gives these numbers. They were fitted to the published flaws in scenarios/lua/flaws/ and to the planted bugs, so that
 * the search finds these in few runs. Its success on them therefore overstates its success on other flaws. After a change,
 * compare `./dev flaws` and `./dev planted`: the runs that a flaw needs differ tenfold between seeds.
 *
 * The numbers of planned schedules were chosen with the unsafe variants in view: compare `./dev measure planted variants`.
 *
 * Each kind of fault draws its own settings, in its function `draw`. Those of `chaos` were fitted in the same way. */
#ifndef LAB_EXPLORE_FITTED_H
#define LAB_EXPLORE_FITTED_H

#include "engine/drawing.h"

/* Each entry is the probability, in per cent, that its comment holds. */
enum fitted_percent {
	/* A whole schedule (draw.c) */
	FITTED_HAS_LIARS = 60,           /* some validators may lie */
	FITTED_FIRST_LEADER_LIES = 40,   /* the first liar is the leader of the first view */
	FITTED_CRASH_AFTER_MESSAGE = 25, /* a lasting crash follows a message, and not a time */
	FITTED_CRASH_LATER = 85,         /* a lasting crash does not hold from the beginning */
	FITTED_CRASH_AFTER_FAULTS = 40,  /* such a crash comes when the other faults end */
	FITTED_OPEN_ARRIVALS = 40,       /* requests arrive at times of their own */
	FITTED_BACKGROUND_LOSS = 30,     /* random faults come with a little loss on all links */
	FITTED_LARGEST_CLUSTER = 10,     /* the cluster has the largest size; otherwise small sizes are preferred */
	FITTED_ALL_ITEMS = 70,           /* a scenario with few items keeps all of them */
	FITTED_ALL_CLIENTS = 50,         /* all clients take part */
	FITTED_OWN_DELAYS = 50,          /* the schedule replaces the network's delays */
	FITTED_ONLY_SPLIT = 12,          /* a schedule with liars has only twins and their partition */
	FITTED_ONLY_LIES = 15,           /* a schedule with liars has no faults */
	FITTED_LIES_LAST = 15,           /* lies never end */
	FITTED_LASTING_CRASHES = 25,     /* validators crash for ever */
	FITTED_CHAOS_SCENE = 60,         /* the faults are a scene of chaos */
	FITTED_ANY_SCENE = 82,           /* the faults are a scene of either kind; the rest are independent */

	/* Lies (draw_lies.c) */
	FITTED_ONE_LIAR = 60,           /* only one of the liars tells a lie */
	FITTED_LIE_THROUGHOUT = 70,     /* a lie lasts for the whole span */
	FITTED_CHANGE_FOR_SOME = 60,    /* only some receivers get a changed message */
	FITTED_CHANGE_IN_ONE_VIEW = 30, /* only the messages of one view are changed */
	FITTED_TWO_CHANGES = 30,        /* two fields are changed */
	FITTED_CLAIMS_IGNORANCE = 25,   /* the liar claims to know nothing */
	FITTED_MOVES_MESSAGE = 25,      /* otherwise, the liar moves the message to the next view or instance */
	FITTED_TWINS_FALL_SILENT = 40,  /* twins crash for ever when the sides of a split meet */
	FITTED_ONE_SIDE_FIRST = 50,     /* otherwise, one side hears the other one first */
	FITTED_SPLIT_AT_ONCE = 60,      /* an early split holds from the beginning */
	FITTED_TWINS = 30,              /* a lie is told by twins */
	FITTED_TWINS_SPLIT = 25,        /* the twins stay on two sides of a partition */
	FITTED_SMALL_CHANGE = 35,       /* a lie without twins changes single fields */
	FITTED_TWINS_DIVIDE_FEW = 30,   /* twins divide the others in a view; a quarter of the schedules has this value */
	FITTED_TWINS_DIVIDE_MANY = 70,  /* the same for another quarter; in the rest they never do */

	/* Changes of members (draw_members.c) */
	FITTED_LEARNER = 50,              /* a change adds a learner */
	FITTED_ELECTION_NEAR_CHANGE = 70, /* an election follows the fault near a change */
	FITTED_CHANGES_MEMBERS = 50,      /* a schedule changes the members */
	FITTED_ONE_BY_ONE = 50,           /* each change adds or removes one validator */
	FITTED_FAULT_NEAR_CHANGE = 70,    /* a fault begins near a change */

	/* Scenes (draw_scene.c) */
	FITTED_CHOSEN_VALIDATOR = 60,     /* a fault concerns one of the scene's two validators */
	FITTED_HOLDS = 15,                /* messages are held back, and not dropped */
	FITTED_LOST_FROM_START = 50,      /* without views, a loss holds from the beginning */
	FITTED_USUAL_KIND = 60,           /* a lost kind of message is one of the normal case */
	FITTED_HITS_ALL = 50,             /* a loss or a restart concerns all validators, and not a group */
	FITTED_CUTS_OFF_ONE = 50,         /* a partition cuts off a single validator */
	FITTED_AT_A_TIME = 20,            /* a fault begins at a time, and not in a view */
	FITTED_HINDERS_ONLY_NEWS = 35,    /* catching up is hindered only by losing the news of commits */
	FITTED_DRAWS_LEADERS = 40,        /* the first leaders are drawn */
	FITTED_SLOW_NETWORK = 60,         /* the network is slowed */
	FITTED_DUPLICATES = 15,           /* all messages arrive twice */
	FITTED_FROM_FIRST_VIEW = 60,      /* a scene begins in the first view */
	FITTED_CONTESTED_ELECTION = 15,   /* a scene is only an election with two candidates */
	FITTED_STEP_CHANGES_MEMBERS = 35, /* a step changes the members */
	FITTED_STEP_TRANSFERS = 30,       /* another step transfers the lead, and begins no election */
	FITTED_CHAOS_WITH_RACE = 25,      /* chaos comes with many steps in quick succession */
	FITTED_CHAOS_WITH_STEPS = 30,     /* chaos comes with a few single steps */

	/* Protocols without leaders (draw_leaderless.c); tried on flaws in Bracha's and Ben-Or's protocols */
	FITTED_LEADERLESS_SCENE = 60, /* the faults are such a scene */
	FITTED_BROKEN_BROADCAST = 30, /* a validator crashes in the middle of a broadcast */
	FITTED_WITHHOLDS_KIND = 70,   /* liars that withhold messages do so with this kind */
	FITTED_CAMPS = 40,            /* two camps hear their own members first */
	FITTED_RACES = 75,            /* chaos delays single messages */

	/* Variations of a known schedule (vary.c) */
	FITTED_VARIED = 70,             /* a run varies a known schedule */
	FITTED_CONTINUES = 85,          /* a variation keeps the run until its state */
	FITTED_CONTINUES_CALMLY = 12,   /* a variation does so and then ends all faults */
	FITTED_ADDS_SCENE_FAULT = 80,   /* a fault that is added to a scene is one of a scene */
	FITTED_ADDS_LIE = 70,           /* a further faulty validator lies, and does not crash */
	FITTED_CONTINUES_AT_STATE = 80, /* a run is continued right at its state, and not earlier */

	/* Branches, which continue a run in another way (branch.c) */
	FITTED_ENDS_CHAOS = 10,        /* no chaos follows */
	FITTED_SIMILAR_CHAOS = 30,     /* the chaos that follows has the settings of the old one */
	FITTED_HINDERS_ANEW = 35,      /* the ordinary faults end, and catching up is hindered in another way */
	FITTED_ENDS_LIE = 10,          /* a lie or a slow network ends */
	FITTED_BRANCH_SPLITS = 12,     /* twins go to two sides of a partition */
	FITTED_BRANCH_ADDS_TWINS = 40, /* liars without twins get them */
	FITTED_THINS_OUT = 30,         /* a few more messages are lost before the state */
	FITTED_THINS_LIGHTLY = 5,      /* the three shares of the steps that are then lost */
	FITTED_THINS_MODERATELY = 10,
	FITTED_THINS_HEAVILY = 20,
	FITTED_REGROUPS_EARLIER = 10,  /* twins get other groups already in the state's view */
	FITTED_BRANCH_ADDS_LIE = 25,   /* a further lie begins */
	FITTED_BRANCH_ADDS_STEPS = 20, /* a few steps follow */
	FITTED_BRANCH_ADDS_RACE = 8,   /* otherwise, many steps follow in quick succession */

	/* Planned schedules (plans.c); tried on changes to the view change of PBFT and to the elections of Raft */
	FITTED_PLANS_LARGE = 20,     /* the cluster is larger than the smallest one */
	FITTED_PLANS_LARGE_CFT = 45, /* the same for a protocol without liars, whose clusters are smaller */
	FITTED_HAS_HISTORY = 45,     /* a faulty history precedes the turns */
	FITTED_KEEPS_PLANS = 75,     /* a run goes on from a known state */
	FITTED_BORROWS_PLANS = 20,   /* it adds a history to the state's schedule, or removes one */
	FITTED_OTHER_SETTING = 20,   /* otherwise, it still draws another setting */
	FITTED_OTHER_HISTORY = 30,   /* it draws another history */
	FITTED_PLANS_AGAIN = 25,     /* the turn that has led to the state gets a new plan, too */

	/* Their pieces (draw_plans.c) */
	FITTED_TIGHT_QUORUMS = 80,         /* a larger cluster is the smallest that tolerates one more fault */
	FITTED_PLANS_TWINS = 80,           /* the liars are twins */
	FITTED_NO_CATCHING_UP = 85,        /* all messages by which validators catch up are lost */
	FITTED_LOSES_REQUEST = 30,         /* a validator misses its first request */
	FITTED_SPARES_LEADER = 85,         /* validator 0 is not faulty in a history */
	FITTED_ONE_FAULTY = 25,            /* only one validator is faulty, even if more are tolerated */
	FITTED_FAULTY_TO_ALL = 80,         /* the fault concerns its links to all others */
	FITTED_HEALS_EARLIER = 15,         /* the fault ends before the history does */
	FITTED_HEALS_LATER = 35,           /* otherwise, it lasts into the first turns */
	FITTED_FIRST_LEAVES_OUT = 30,      /* the first view does not hear a few validators */
	FITTED_LEAVES_OUT = 85,            /* the same for a later view */
	FITTED_LEFT_OUT_DEAF = 60,         /* these validators miss its steps, too */
	FITTED_CUTS_RECOVERY = 10,         /* the step that reaches only a few belongs to the view change */
	FITTED_ONE_INSTANCE = 10,          /* a step is lost in only one instance */
	FITTED_STEP_COMES_LATE = 10,       /* a step arrives in a later turn */
	FITTED_VIEW_RESTARTS = 8,          /* validators restart after a step of a view */
	FITTED_TERM_HAS_PARTITION = 75,    /* a few validators are cut off during a term */
	FITTED_MINORITY_CAMPAIGNS = 20,    /* one of them is the candidate */
	FITTED_TERM_ENDS_EARLY = 80,       /* the links fail within the first round trips of a term */
	FITTED_TERM_WITHOUT_REQUESTS = 35, /* no request reaches the leader of a term */
	FITTED_TERM_RESTARTS = 20,         /* validators restart after a term */

	/* Simple lies (lie_cases.c) */
	FITTED_COMBINES_LIE = 75, /* after the first pass through all lies, a run combines a known one with other faults */
	FITTED_CHOOSES_ACCEPTED = 50, /* its state is one of an accepted lie, and not just any state after a lie */

	/* The choice of a state (known.c) */
	FITTED_CHOOSES_DANGER = 75, /* the state is one of rival proposals (rivals.h) */
};

/* How learning weighs and renews its states (known.c, vary.c). */
enum fitted_count {
	FITTED_YOUNG_RUNS = 700,    /* after a beginning, only half as many runs are varied for so long */
	FITTED_EPOCH_RUNS = 5000,   /* the fewest between two beginnings */
	FITTED_RARE_RUNS = 64,      /* a state is rare until so many runs have reached it */
	FITTED_STALE_RUNS = 300,    /* after so many, a state's schedule gives way more and more easily */
	FITTED_COMPARED_STATES = 6, /* the rarest of so many is chosen; of four times as many in a family of dangers */
	FITTED_LATE_TIMEOUTS = 48,  /* a state that is reached so late counts as twice as common */
	FITTED_LAST_TIMEOUTS = 150, /* no run is continued from a later state */
	FITTED_MOST_PARTS = 96,     /* longer schedules are not varied */
	FITTED_WEIGHT_ORDINARY = 2, /* the factors of a danger's rank, by its course (rivals.h) */
	FITTED_WEIGHT_BACKWARDS = 3,
	FITTED_WEIGHT_TAKING_TURNS = 5,
};

/* Planned schedules (plans.h). */
enum fitted_plans {
	FITTED_PLANNED_ITEMS = 5, /* the most, apart from those of a history */
	FITTED_PLANNED_CLIENTS = 3,
	FITTED_FIRST_TURNS = 2,        /* a schedule that keeps no plans has so many more new turns */
	FITTED_COMPARED_HOLDINGS = 3,  /* the rarest of so many states is chosen */
	FITTED_SCHEDULES_OF_STATE = 3, /* the most that are kept for equal holdings */
};

/* Scenes for graphs (draw_graph.c); tried on flaws in Mahi-Mahi and Sailfish. */
enum fitted_graph {
	FITTED_GRAPH_EVERY = 3,  /* one of so many runs is such a scene */
	FITTED_GRAPH_ROUNDS = 8, /* a scene disturbs so many rounds or twice as many, and a delay can outlast so many */
};

static inline double fitted_share(enum fitted_percent percent)
{
	return (double)percent / 100;
}

static inline bool draw_fitted(struct drawing *drawing, enum fitted_percent percent)
{
	return draw_chance(drawing, fitted_share(percent));
}

/* Chooses between two things of which neither is preferred. */
static inline bool draw_coin(struct drawing *drawing)
{
	return draw_chance(drawing, .5);
}

#endif
